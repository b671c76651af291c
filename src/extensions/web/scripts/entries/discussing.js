// Starts a draft, chooses its editors, keeps copies, and comments on a proposal.

import './reading.js';
import '../picker.js';
import '../comments.js';
import '../draftforms.js';
