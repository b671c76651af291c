// Verifies the certificate of a decision.

import './reading.js';
import '../proof.js';
