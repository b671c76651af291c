// Applies the differences between two versions of a page that a node has sent.
//
// This module keeps a copy of the page as it was sent, and compares a fresh page with that copy. So whatever scripts, the
// browser or the reader have changed stays, unless the node has changed the same element.

const FIELDS = 'input, textarea, select, option';
// A form that has unsent entries, or that is being sent, keeps its fields.
export const FORM_IN_USE = 'form:is([data-typed], [aria-busy])';
// These attributes can change without making an element another one.
const STATES = ['class', 'hidden', 'checked', 'selected'];

/** @type {WeakMap<Element, Element>} */
const shownElements = new WeakMap();
/** @type {[string, (element: any) => unknown][]} */
const enhancements = [];

/** @param {Element} sent */
const shownFor = (sent) => /** @type {Element} */ (shownElements.get(sent));

/** @type {(sent: Element, shown: Element) => void} */
function link(sent, shown) {
  shownElements.set(sent, shown);
  [...sent.children].forEach((child, place) => link(child, /** @type {Element} */ (shown.children[place])));
}

/** @type {(root: Element, selector: string) => Element[]} */
const matching = (root, selector) => [...root.matches(selector) ? [root] : [], ...root.querySelectorAll(selector)];

/**
 * Browsers parse these elements in another way in an answer than in a page.
 * @param {ParentNode} page
 */
const dropNoscript = (page) => page.querySelectorAll('noscript').forEach((element) => element.remove());

dropNoscript(document);
const sentPage = new DocumentFragment();
for (const shown of document.querySelectorAll('body > header, body > main')) {
  link(sentPage.appendChild(/** @type {Element} */ (shown.cloneNode(true))), shown);
}

/**
 * Sets up the elements that match a selector, and each one that a refresh brings later.
 * @param {string} selector
 * @param {(element: any) => unknown} setUp
 */
export function enhance(selector, setUp) {
  enhancements.push([selector, setUp]);
  document.querySelectorAll(selector).forEach((element) => setUp(element));
}

/**
 * Elements with the same identity stand for the same thing. That of a form includes what it signs.
 * @param {Element | null} element
 * @returns {string}
 */
export function identityOf(element) {
  if (!element || element.matches('[data-static]')) {
    return `${element?.tagName} ${element?.id}`;
  }
  const attributes = [...element.attributes].filter(({ name }) => !STATES.includes(name)).map(({ name, value }) => `${name}=${value}`);
  const signed = element.matches('form') ? [...element.querySelectorAll('[type=hidden]')].map(identityOf) : [];
  return JSON.stringify([element.tagName, ...attributes, ...signed]);
}

/** @param {Element} element */
const hasWords = (element) => [...element.childNodes].some((node) => node instanceof Text && /[^\n]/.test(node.data));

/**
 * Only an element with the same shape can be changed in place. Scripts and translators replace text nodes, so none is changed.
 * @param {Element} element
 */
function shapeOf(element) {
  const words = hasWords(element) && !element.matches('[data-static]') ? [...element.childNodes] : [];
  return identityOf(element) + words.map((node) => (node instanceof Element ? identityOf(node) : node.textContent));
}

/**
 * Finds the child of `sent` that each child of `fresh` continues. The closest matches are paired first.
 * @type {(sent: Element, fresh: Element) => Map<Element, Element>}
 */
function pairChildren(sent, fresh) {
  const [pairs, unpaired] = [new Map(), new Set(sent.children)];
  /** @type {((element: Element) => string)[]} */
  const keys = [
    (element) => element.outerHTML,
    (element) => shapeOf(element) + element.getAttribute('class') + identityOf(element.querySelector('form')),
    (element) => shapeOf(element) + element.getAttribute('class') + element.querySelector('h1, h2, summary')?.textContent,
    (element) => shapeOf(element) + element.getAttribute('class'),
    shapeOf,
  ];
  for (const keyOf of keys) {
    const candidates = new Map();
    for (const child of unpaired) {
      const key = keyOf(child);
      (candidates.get(key) ?? candidates.set(key, []).get(key)).push(child);
    }
    for (const child of [...fresh.children].filter((each) => !pairs.has(each))) {
      const partner = candidates.get(keyOf(child))?.shift();
      if (unpaired.delete(partner)) pairs.set(child, partner);
    }
  }
  return pairs;
}

class Patch {
  /** The forms that are in use although the fresh page has changed or dropped them. */
  outdated = new Set();

  /** @type {Element[]} */
  inserted = [];

  /** @type {Element | undefined} */
  lostFocusIn;

  /** @type {(sent: Element, fresh: Element) => void} */
  update(sent, fresh) {
    if (sent.isEqualNode(fresh) || sent.matches('[data-static]')) {
      return;
    }
    for (const name of STATES.filter((each) => sent.getAttribute(each) !== fresh.getAttribute(each))) {
      const value = fresh.getAttribute(name);
      [sent, shownFor(sent)].forEach((each) => (value === null ? each.removeAttribute(name) : each.setAttribute(name, value)));
      if (['checked', 'selected'].includes(name) && !shownFor(sent).closest(FORM_IN_USE)) {
        Object.assign(shownFor(sent), { [name]: value !== null });
      }
    }
    if (hasWords(sent)) {
      [...fresh.children].forEach((child, place) => this.updateOrReplace(/** @type {Element} */ (sent.children[place]), child));
    } else {
      this.#updateChildren(sent, fresh);
    }
  }

  /** @type {(sent: Element, fresh: Element) => void} */
  updateOrReplace(sent, fresh) {
    if (shapeOf(sent) === shapeOf(fresh)) {
      this.update(sent, fresh);
    } else if (this.#canRemove(sent)) {
      const added = this.#adopt(fresh);
      sent.after(added);
      shownFor(sent).after(shownFor(added));
      this.#remove(sent);
    }
  }

  /** @type {(sent: Element, fresh: Element) => void} */
  #updateChildren(sent, fresh) {
    const pairs = pairChildren(sent, fresh);
    const continued = new Set(pairs.values());
    const gone = [...sent.children].filter((child) => !continued.has(child));
    const removable = gone.filter((child) => this.#canRemove(child));
    removable.forEach((child) => this.#remove(child));
    /** @type {Element | undefined} */
    let last;
    for (const child of fresh.children) {
      const partner = pairs.get(child);
      // The successor of a form in use has to wait.
      if (!partner && removable.length < gone.length && matching(child, `form, ${FIELDS}`).length) continue;
      const own = partner ?? this.#adopt(child);
      if (!partner || (last && last.compareDocumentPosition(own) & Node.DOCUMENT_POSITION_PRECEDING)) {
        if (last) last.after(own); else sent.prepend(own);
        if (last) shownFor(last).after(shownFor(own)); else shownFor(sent).prepend(shownFor(own));
      }
      if (partner) this.update(partner, child);
      last = own;
    }
  }

  /** @param {Element} sent */
  #canRemove(sent) {
    const used = matching(shownFor(sent), `form, ${FIELDS}`).map((part) => part.closest(FORM_IN_USE)).filter(Boolean);
    used.forEach((form) => this.outdated.add(form));
    return !used.length;
  }

  /** @param {Element} sent */
  #remove(sent) {
    const shown = shownFor(sent);
    if (shown.contains(document.activeElement)) this.lostFocusIn = shown.parentElement ?? undefined;
    shown.remove();
    sent.remove();
  }

  /** @param {Element} fresh */
  #adopt(fresh) {
    const [sent, shown] = [document.importNode(fresh, true), document.importNode(fresh, true)];
    link(sent, shown);
    this.inserted.push(shown);
    return sent;
  }
}

/**
 * Returns the forms in use that a fresh page has changed or dropped.
 * @param {Document} fresh
 */
export function formsMissingFrom(fresh) {
  const offered = [...fresh.forms].map(identityOf);
  const missing = [...sentPage.querySelectorAll('form')].filter((form) => !offered.includes(identityOf(form)));
  return new Set(missing.map(shownFor).filter((form) => form.matches(FORM_IN_USE)));
}

/**
 * Brings the page's counterparts of these elements up to date. Returns the forms that stay as they were, since they are in use.
 * @param {Iterable<Element>} parts the header, the main part, or elements with an id
 */
export function patch(parts) {
  const [change, focused] = [new Patch(), document.activeElement];
  for (const fresh of parts) {
    dropNoscript(fresh);
    const sent = sentPage.querySelector(fresh.id ? `#${fresh.id}` : fresh.tagName);
    if (sent) change.updateOrReplace(sent, fresh);
  }
  for (const [selector, setUp] of enhancements) {
    change.inserted.flatMap((root) => matching(root, selector)).forEach((element) => setUp(element));
  }
  if (change.lostFocusIn && focused) {
    const alike = change.lostFocusIn.querySelectorAll(focused.tagName);
    const target = /** @type {HTMLElement} */ (alike.length === 1 ? alike[0] : Object.assign(change.lostFocusIn, { tabIndex: -1 }));
    target.focus({ preventScroll: true });
  }
  return change.outdated;
}
