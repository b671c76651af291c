// Keeps what is typed into the form for a proposal.

import './reading.js';
import '../picker.js';
import '../draftforms.js';
import '../writing.js';
