// Invites people, and creates replacement links.

import './reading.js';
import '../members/inviting.js';
