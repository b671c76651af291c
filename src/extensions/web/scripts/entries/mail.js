// Enters, confirms and deletes a mail address.

import './reading.js';
import '../mail.js';
