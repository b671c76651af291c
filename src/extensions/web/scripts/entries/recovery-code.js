// Makes a recovery code.

import './reading.js';
import '../code.js';
