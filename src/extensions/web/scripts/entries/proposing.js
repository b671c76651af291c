// Signs and sends a proposal.

import './reading.js';
import '../writing.js';
import '../proposing.js';
