// Cancels or opens a proposal, appeals, decides an appeal, or reports on a decision.

import './reading.js';
import '../stepping.js';
