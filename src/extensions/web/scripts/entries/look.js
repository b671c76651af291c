// Signs the look of a space, and scales its logo down.

import './reading.js';
import '../acting.js';
import '../look.js';
