// The form for a comment on a draft or a proposal.

import { onSubmit, sendChange } from '../changing.js';
import { refresh } from '../following.js';
import { forgetTyped, keepValue, keptValue } from '../typed.js';

/** @typedef {{ about: string, reply?: string, passage?: () => object | undefined }} CommentTarget */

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
  commentField?.dispatchEvent(new Event('input', { bubbles: true }));
  commentField?.focus();
}

/** @param {HTMLTextAreaElement} field */
function enableComments(field) {
  // A comment keeps its id until it is changed, so it is added once even if it is sent again after a reload.
  let { id = crypto.randomUUID(), replyTarget } = keptValue('comment') ?? {};
  setCommentTarget(replyTarget);
  field.addEventListener('input', () => {
    [id, replyTarget] = [crypto.randomUUID(), commentTarget?.reply ? commentTarget : undefined];
    keepValue(/** @type {HTMLFormElement} */ (field.form), 'comment', { id, replyTarget });
  });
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
      forgetTyped(form);
      await refresh();
    }
  });
}

if (commentField) {
  enableComments(commentField);
}
