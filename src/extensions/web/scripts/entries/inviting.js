// Invites people, and creates replacement links.

import './reading.js';
import '../inviting.js';
