// Starts a draft, chooses its editors, keeps copies, and comments on a proposal.

import './reading.js';
import '../members/picker.js';
import '../drafts/comments.js';
import '../drafts/draftforms.js';
