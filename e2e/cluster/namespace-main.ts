/**
 * Keeps a network namespace alive until the test's process is gone, and runs relays in it.
 */
import { relay, type Route } from './relay.ts';

const routes = JSON.parse(process.argv[2] ?? '') as Route[];
process.on('disconnect', () => process.exit(0));
await Promise.all(routes.map((route) => relay(...route)));
process.send?.('ready');
