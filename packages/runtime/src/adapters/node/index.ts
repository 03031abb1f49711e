/**
 * Adapters that need Node: isolates, durable files, sockets, processes.
 */
export { FrameEncoder } from './frame-codec.ts';
export { createIsolateHost } from './function-host/isolate-host.ts';
export { startWatchdog } from './function-host/start-watchdog.ts';
export {
  type FunctionAnalyzer,
  makeFunctionAnalyzer,
} from './function-source/function-analyzer.ts';
export { dataFileOf, faultOfLmdbFile } from './lmdb-file.ts';
export { type LmdbStore, openLmdbStore } from './lmdb-store.ts';
export { lineLog } from './log.ts';
export { nodeTimers } from './node-timers.ts';
export { ServerHub } from './server-hub.ts';
export { storedCodec } from './stored-codec.ts';
export { Supervisor } from './supervisor.ts';
export { monotonicNs, systemClock } from './system-clock.ts';
export { systemRandom } from './system-random.ts';
export { type TaskOutcome, ThreadPool } from './thread-pool.ts';
export { readWorkerStart, WATCHDOG_FD } from './worker-start.ts';
export { runWorker } from './worker.ts';
