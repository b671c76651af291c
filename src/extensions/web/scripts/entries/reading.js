// Keeps the page true and its entries safe, renews the read pass, and shows times in the reader's time zone. The other
// entries import this one first, since patching.js must see the page as the node has sent it.

import { enhance } from '../patching.js';
import { localise } from '../locale.js';
import '../following.js';
import '../typed.js';
import '../countdown.js';
import '../languages.js';
import '../printing.js';
import '../sharing.js';

enhance('time, data', (element) => localise(element));
