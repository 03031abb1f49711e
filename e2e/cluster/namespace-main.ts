/**
 * Keeps a network namespace alive until the test's process is gone, and runs one relay in it.
 */
import { type Endpoint, relay } from './relay.ts';

const [from, to] = JSON.parse(process.argv[2] ?? '') as [Endpoint, Endpoint];
process.on('disconnect', () => process.exit(0));
await relay(from, to);
process.send?.('ready');
