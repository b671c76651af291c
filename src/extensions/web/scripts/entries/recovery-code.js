// Makes a recovery code.

import './reading.js';
import '../keys/code.js';
