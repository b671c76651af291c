// Manages the keys of this browser.

import './reading.js';
import '../acting.js';
import '../keys/keys.js';
