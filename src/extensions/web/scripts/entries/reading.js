// Shows times in the reader's time zone, renews the read pass, and refreshes the parts that change. The other entries
// import this one first, since following.js must see the page as the node has sent it.

import '../reading.js';
import '../following.js';
import '../countdown.js';
import '../languages.js';
import '../printing.js';
import '../sharing.js';
