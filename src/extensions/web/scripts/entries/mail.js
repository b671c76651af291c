// Enters, confirms and deletes a mail address.

import './reading.js';
import '../members/mail.js';
