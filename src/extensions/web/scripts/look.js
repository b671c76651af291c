// Helps an owner to choose a colour, and turns any picture into a logo that the ledger accepts.

import { enhance } from './patching.js';
import { showState } from './reading.js';
import { shownProblems } from './refusals.js';

// Pages show a logo at about a quarter of this height, so it stays sharp on every screen.
const LOGO_HEIGHT_MAX = 160;
const SHRINK = 0.8;

/**
 * Draws a picture on the canvas, and returns it as a small file in base64. The file has only the pixels, so it does not
 * tell where a photo was taken.
 * @param {ImageBitmap} picture
 * @param {HTMLCanvasElement} canvas
 */
function drawLogo(picture, canvas) {
  const { bytesMax, pixelsMax } = canvas.dataset;
  for (let scale = Math.min(1, Number(pixelsMax) / picture.width, LOGO_HEIGHT_MAX / picture.height); ; scale *= SHRINK) {
    canvas.width = Math.max(1, picture.width * scale);
    canvas.height = Math.max(1, picture.height * scale);
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.imageSmoothingQuality = 'high';
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const files = ['image/png', 'image/webp'].map((type) => canvas.toDataURL(type).split(',')[1] ?? '');
    const small = files.find((file) => atob(file).length <= Number(bytesMax));
    if (small) {
      return small;
    }
  }
}

/** @param {HTMLInputElement} chooser */
function enableLogo(chooser) {
  const form = /** @type {HTMLFormElement} */ (chooser.form);
  const logo = /** @type {HTMLInputElement} */ (form.elements.namedItem('logo'));
  const canvas = /** @type {HTMLCanvasElement} */ (form.querySelector('canvas'));
  const save = /** @type {HTMLButtonElement} */ (form.querySelector('button'));
  chooser.addEventListener('change', async () => {
    const file = chooser.files?.[0];
    save.disabled = true;
    const isAccepted = file && chooser.accept.split(',').includes(file.type);
    const picture = isAccepted && await createImageBitmap(file).catch(() => undefined);
    // The owner may have chosen another file in the meantime.
    if (file === chooser.files?.[0]) {
      logo.value = picture ? drawLogo(picture, canvas) : '';
      canvas.hidden = !picture;
      save.disabled = !picture;
      showState(form, file && !picture ? 'no-picture' : '');
    }
  });
}

/** @param {HTMLInputElement} swatch */
function enableColour(swatch) {
  const form = /** @type {HTMLFormElement} */ (swatch.form);
  const colour = /** @type {HTMLInputElement} */ (form.elements.namedItem('colour'));
  const refusal = /** @type {HTMLElement} */ (form.querySelector('[data-fill=refusal]'));
  const darker = /** @type {HTMLButtonElement} */ (form.querySelector('[data-darker]'));
  const showColour = () => {
    swatch.value = colour.value && colour.validity.valid ? colour.value : getComputedStyle(form).getPropertyValue('--brand');
  };
  showColour();
  swatch.hidden = false;
  colour.addEventListener('input', showColour);
  swatch.addEventListener('input', () => {
    colour.value = swatch.value;
    colour.dispatchEvent(new Event('input', { bubbles: true }));
  });
  new MutationObserver(() => {
    darker.value = shownProblems.get(refusal)?.arguments?.colour ?? '';
    darker.hidden = !darker.value;
  }).observe(refusal, { childList: true });
  // The button submits the form afterwards.
  darker.addEventListener('click', () => { colour.value = darker.value; });
}

enhance('input[type=file]', enableLogo);
enhance('input[type=color]', enableColour);
