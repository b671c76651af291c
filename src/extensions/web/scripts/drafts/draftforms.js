// The forms that start a draft, choose its editors, and keep a copy of it.

import { onSubmit, sendChange } from '../changing.js';
import { refresh } from '../following.js';
import { enhance } from '../patching.js';
import { forgetTyped } from '../typed.js';

/**
 * Starts a draft with what is typed into the form of a button. That is either only a title, or the form for a proposal.
 * @param {HTMLButtonElement} button
 */
function enableNewDraft(button) {
  button.hidden = false;
  button.addEventListener('click', async (event) => {
    event.preventDefault();
    if (button.ariaDisabled || !button.form?.reportValidity()) {
      return;
    }
    button.ariaDisabled = 'true';
    const { title, text, options, kind, majority, ranking, period } = Object.fromEntries(new FormData(button.form));
    const method = { sides: majority, ranking }[`${kind}`] ?? kind;
    const settings = { method: method || undefined, period_s: Number(period) || undefined };
    const draft = await sendChange('POST /drafts', { id: crypto.randomUUID(), title, text, options, ...settings });
    button.ariaDisabled = null;
    if (draft) {
      forgetTyped(button.form);
      location.assign(`/drafts/${draft.id}`);
    }
  });
}

enhance('[data-new-draft]', enableNewDraft);

onSubmit('[data-editors]', async (form) => {
  const [before = [], chosen = []] = ['before', 'editor'].map((name) => new FormData(form).getAll(name));
  // Only the difference is sent, so that a change from another device stays.
  const change = { add: chosen.filter((id) => !before.includes(id)), remove: before.filter((id) => !chosen.includes(id)) };
  if (await sendChange(`POST ${form.dataset.editors}/editors`, change)) {
    forgetTyped(form);
    location.assign(form.dataset.editors ?? '');
  }
});

onSubmit('[data-keep]', async (form) => {
  if (await sendChange(`POST ${form.dataset.keep}`, { id: crypto.randomUUID(), name: new FormData(form).get('name') })) {
    form.reset();
    await refresh();
  }
});
