/**
 * `npm run faults` puts a single server under faults, and `npm run faults -- cluster` three machines.
 */
import { argv } from 'node:process';

await (argv[2] === 'cluster' ? import('./cluster-main.ts') : import('./record-main.ts'));
