// Tells a member on the first page that they can get mail about votes.

import { readerIdentity } from '../keys/identity.js';
import { showNotice } from '../keys/pass.js';
import { askRegistrar } from './registrar.js';

async function offerMail() {
  const identity = await readerIdentity();
  // The policy of this page allows only the site's own address.
  if (identity?.registrar.startsWith(`${location.origin}/`)) {
    const { enabled, address } = await askRegistrar(identity, '/mail', { command: 'show' });
    showNotice(enabled && !address ? 'no-mail' : undefined);
  }
}

if (globalThis.isSecureContext && document.querySelector('[data-notice=no-mail]')) {
  offerMail().catch(console.error);
}
