// The public interface of the checkers.
export {
  EMPTY_HISTORY,
  type Attempt,
  type Effect,
  type FunctionSession,
  type KeyState,
  type Invocation,
  type Operation,
  type ReadOperation,
  type RecordedHistory,
  type RestingPlace,
  type Session,
  type Status,
  type Successor,
  type Version,
  type WriteOperation,
} from './history.ts';
export { parseHistory } from './parse-history.ts';
export { checkHistory } from './check-history.ts';
