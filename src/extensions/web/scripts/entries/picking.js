// Searches for people while their names are typed.

import './reading.js';
import '../members/picker.js';
