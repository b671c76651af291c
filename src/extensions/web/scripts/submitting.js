// Sends a proposal that was written in a draft. The node then marks the draft as submitted.

import { draftHeaders } from './drafts/draftpass.js';
import { fetchWithPass } from './keys/pass.js';
import { askNode } from './requests.js';

/**
 * Returns a `fetch` for a client, which sends its signed proposal to the draft's route.
 * @param {string} draft the draft's id
 * @param {string} version the version that the page shows
 * @returns {typeof fetchWithPass}
 */
export const fetchForDraft = (draft, version) => async (url, request) => {
  if (request.method === 'GET') {
    return fetchWithPass(url, request);
  }
  const body = `{"version":${JSON.stringify(version)},"proposal":${request.body}}`;
  return askNode(`/api/v1/consensus/drafts/${draft}/submit`, { ...request, headers: await draftHeaders(), body });
};
