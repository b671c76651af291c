// Prints the time zone that the JavaScript client adds to some settings. `zones.py` does the same.
//
//     node zones.mjs SETTINGS...

import { withZoneOffsets } from '../../clients/js/zones.js';

for (const settings of process.argv.slice(2)) {
  console.log(JSON.stringify(withZoneOffsets({ metadata: { aegis: JSON.parse(settings) } }).metadata.aegis));
}
