// Counts down the last call of a vote in a meeting.

const TICK_MS = 200;

function count() {
  for (const timer of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-countdown]'))) {
    const seconds = Math.floor((Number(timer.dataset.countdown) - Date.now()) / 1000);
    const words = seconds > 0 ? `Last call: ${seconds} ${seconds === 1 ? 'second' : 'seconds'} left.` : 'The time is over.';
    if (timer.textContent !== words) {
      timer.textContent = words;
    }
  }
}

if (document.querySelector('[data-meeting]')) {
  setInterval(count, TICK_MS);
}
