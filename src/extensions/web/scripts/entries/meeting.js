// Signs the acts of a meeting, and searches for people while their names are typed.

import './picking.js';
import '../meeting.js';
