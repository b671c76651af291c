// Counts down the last call of a vote in a meeting, and disables the ballot when the time is over.

import { say } from './messages.js';
import { askForGenesis, clockDifference } from './requests.js';

const TICK_MS = 200;
const LAST_CALL_S_MAX = 600;

let end = Infinity;
// Only a node's clock may disable the ballot, since this device's may be ahead.
let nodeAheadMs = NaN;

function count() {
  for (const timer of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-countdown]'))) {
    if (end === Infinity) {
      askForGenesis().then((answer) => { nodeAheadMs = clockDifference(answer); }, console.error);
    }
    end = Number(timer.dataset.countdown);
    const seconds = Math.floor((end - Date.now() - (nodeAheadMs || 0)) / 1000);
    let words = seconds > 0 ? say('script-last-call', { seconds }) : say('time-time-over');
    if (seconds > LAST_CALL_S_MAX) {
      words = say('script-open-until', { time: new Date(end).toTimeString().slice(0, 5) });
    }
    if (timer.textContent !== words) {
      timer.textContent = words;
    }
  }
  if (Date.now() + nodeAheadMs > end) {
    document.querySelectorAll('[data-ballot] [type=submit]').forEach((button) => button.toggleAttribute('disabled', true));
  }
}

if (document.querySelector('[data-meeting]')) {
  setInterval(count, TICK_MS);
}
