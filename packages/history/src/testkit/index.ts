/**
 * The history's inner parts, for the server's tests that feed them from its own log.
 */
export { findRuns } from '../search/find-runs.ts';
export { BlockStore } from '../store/block-store.ts';
export { OpenBlock } from '../store/block.ts';
export { closeRuns, eventPacker } from '../store/closed-parts.ts';
export { Database } from '../store/database.ts';
export {
  eventsOfKey,
  eventsOfRunsIn,
  eventsWith,
  SIBLINGS_FIELD,
  type StoredEvent,
} from '../store/stored-events.ts';
export { readTrace } from '../traces/read-trace.ts';
