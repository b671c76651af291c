// Keeps what is typed into the form for a proposal.

import './reading.js';
import '../members/picker.js';
import '../drafts/draftforms.js';
import '../drafts/writing.js';
