// Signs and sends a proposal.

import './reading.js';
import '../drafts/writing.js';
import '../proposing.js';
