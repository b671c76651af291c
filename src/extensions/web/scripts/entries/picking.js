// Searches for people while their names are typed.

import './reading.js';
import '../picker.js';
