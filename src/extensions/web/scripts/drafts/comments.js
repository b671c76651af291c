// The form for a comment on a draft or a proposal. What is typed into it survives a reload.

import { Refused } from '../../../../../clients/js/errors.js';
import { onSubmit, refreshParts, sendChange } from '../changing.js';
import { DRAFT_RETRY_MS, draftRequest } from './draftpass.js';
import { pause } from '../requests.js';
import { UnsentStore } from '../unsent.js';

/** @typedef {{ about: string, reply?: string, passage?: () => object | undefined }} CommentTarget */

// A thread that a node refuses to show is asked for again after this time.
const REFUSED_PAUSE_MS = 30_000;

const commentField = /** @type {HTMLTextAreaElement | null} */ (document.querySelector('#comment'));
const commentAbout = document.getElementById('comment-about');
/** @type {CommentTarget | undefined} */
let commentTarget;

/** @param {CommentTarget | undefined} target */
function setCommentTarget(target) {
  commentTarget = target;
  commentAbout?.toggleAttribute('hidden', !target);
  commentAbout?.firstElementChild?.replaceChildren(target?.about ?? '');
}

/**
 * Says what the next comment is about, and moves the caret into its field.
 * @param {CommentTarget} [target]
 */
export function commentOn(target) {
  setCommentTarget(target);
  commentField?.dispatchEvent(new Event('input'));
  commentField?.focus();
}

/** @param {HTMLTextAreaElement} field */
function enableComments(field) {
  const store = new UnsentStore('comment');
  // A comment keeps its id until it is changed, so it is added once even if it is sent again after a reload.
  let id = crypto.randomUUID();
  const keep = () => {
    const target = commentTarget?.reply ? commentTarget : undefined;
    return store.keep(field.value && { id, text: field.value, target });
  };
  field.addEventListener('input', () => {
    id = crypto.randomUUID();
    keep().catch(console.error);
  });
  store.inherit((record) => {
    if (!field.value) {
      ({ id } = record);
      setCommentTarget(record.target);
    }
    field.value = [...new Set([record.text, field.value])].filter(Boolean).join('\n\n');
    return keep();
  }).catch(console.error);
  commentAbout?.querySelector('button')?.addEventListener('click', () => commentOn());
  addEventListener('click', ({ target }) => {
    const { reply, about = '' } = /** @type {HTMLElement} */ (target).dataset ?? {};
    if (reply) {
      commentOn({ reply, about });
    }
  });
  onSubmit('[data-comments]', async (form) => {
    field.readOnly = true;
    const comment = { id, text: field.value, reply_to: commentTarget?.reply, ...commentTarget?.passage?.() };
    const answer = await sendChange(`POST ${form.dataset.comments}`, comment);
    field.readOnly = false;
    if (answer) {
      field.value = '';
      setCommentTarget(undefined);
      await keep().finally(refreshParts);
    }
  });
}

/**
 * Keeps the thread of a proposal up to date.
 * @param {HTMLElement} thread
 */
async function followThread({ dataset }) {
  let { version = '' } = dataset;
  for (;;) {
    if (document.hidden) {
      await new Promise((resolve) => { document.addEventListener('visibilitychange', resolve, { once: true }); });
    }
    try {
      ({ version } = await draftRequest(`GET ${dataset.thread}?${new URLSearchParams({ after: version, wait: '25s' })}`));
      refreshParts();
    } catch (error) {
      console.error(error);
      await pause(error instanceof Refused ? REFUSED_PAUSE_MS : DRAFT_RETRY_MS);
    }
  }
}

if (commentField) {
  enableComments(commentField);
}
document.querySelectorAll('[data-thread]').forEach((thread) => followThread(/** @type {HTMLElement} */ (thread)));
