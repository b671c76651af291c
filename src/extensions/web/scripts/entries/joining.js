// Creates a key and joins the cluster.

import './reading.js';
import '../members/joining.js';
