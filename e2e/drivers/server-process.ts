/** The server under test and its processes, from the harness that the studio's tests share. */
export {
  HANG_MS,
  PATIENT,
  ONE_WORKER,
  USUAL_PROBES,
  ServerProcess,
} from '../../tools/bench/harness/server-process.ts';
export { waitUntil } from '../../tools/bench/harness/child-server.ts';
export { descendantsOf, isAlive, signalAll } from '../../tools/bench/harness/process-tree.ts';
export { freePort } from '../../packages/node/src/free-port.ts';
