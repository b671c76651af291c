// Edits a draft together with others.

import './reading.js';
import '../drafts/editor.js';
