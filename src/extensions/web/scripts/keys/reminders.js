// Tells a member on the first page that a new key waits, or that their only key may get lost.

import { readerIdentity } from './identity.js';
import { replaceKeyIfCode } from './ownkey.js';
import { showNotice } from './pass.js';
import { askRegistrar } from '../members/registrar.js';

async function remindOfKeys() {
  const identity = await readerIdentity();
  if (!identity) {
    return;
  }
  if (identity.code) {
    showNotice('no-code');
  }
  // The policy of this page allows only the site's own address.
  if (identity.registrar.startsWith(`${location.origin}/`)) {
    /** @type {{ devices: import('./devices.js').Device[] }} */
    const { devices } = await askRegistrar(identity, '/devices/list');
    await replaceKeyIfCode(identity, devices);
    if (devices.some(({ from }) => from)) {
      showNotice('new-key');
    }
    if (!devices.some((device) => device.is_code) && !await navigator.storage?.persisted?.()) {
      showNotice('no-code');
    }
  }
}

if (globalThis.isSecureContext && document.querySelector('[data-notice=new-key]')) {
  remindOfKeys().catch(console.error);
}
