// Tells a member about keys that need their attention.

import './reading.js';
import '../keys/reminders.js';
import '../members/mailhint.js';
