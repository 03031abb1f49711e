// `npm run class`: starts as `npm start` does, but open to the network and with a link for the owner.
import { env } from 'node:process';

env['STORMGLASS_CLASS'] = 'yes';
await import('./start.mjs');
