// Tells a member about keys that need their attention, and about ballots that a restore has lost.

import './reading.js';
import '../keys/reminders.js';
import '../members/mailhint.js';
import { showLostBallots } from '../restored.js';

const lost = document.getElementById('lost-ballots');
if (lost && globalThis.isSecureContext) {
  const look = () => showLostBallots(lost).catch(console.error);
  document.addEventListener('refreshed', look);
  look();
}
