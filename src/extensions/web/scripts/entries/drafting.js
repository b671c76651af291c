// Edits a draft together with others.

import './reading.js';
import '../editor.js';
