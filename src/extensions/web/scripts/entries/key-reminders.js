// Tells a member about keys that need their attention.

import './reading.js';
import '../reminders.js';
import '../mailhint.js';
