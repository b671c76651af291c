// Signs and sends a ballot. In a secret vote, it encrypts the ballot first.

import './reading.js';
import '../voting.js';
