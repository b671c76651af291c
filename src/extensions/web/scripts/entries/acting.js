// Signs and sends governance commands.

import './reading.js';
import '../acting.js';
