/**
 * The control plane: the controller's services, and their counterparts on every machine.
 */
export { Calls } from './ports/calls.ts';
export type { ControlCluster } from './ports/cluster.ts';
export {
  type EngineStatus,
  ignoreUnreachable,
  MachineEnded,
  type Machines,
  PEER_RETRY_MS,
} from './ports/machines.ts';
export { type Peers, PeerUnreachable } from './ports/peers.ts';
export type { ControlPorts } from './ports/ports.ts';
export {
  type Answered,
  ARE_ENDPOINTS_NEEDED,
  CONTROLLER_CLOSING,
  ENDPOINT_ANSWERED,
  machineTopics,
  OPEN_ENDPOINTS,
  type OwnStatus,
  PREPARE_WAIT_MS,
} from './protocol/machine-topics.ts';
export {
  type Definition,
  type DefinitionKind,
  type InvocationTarget,
  makeProgram,
  parseProgram,
  type Program,
  unpublishedId,
  type VersionReference,
} from './protocol/program.ts';
export {
  beginningOf,
  isTrial,
  listed,
  LISTED_LENGTH_MAX,
  parseRuns,
  RECORD_SEPARATOR,
  type RecordedDraft,
  type Retry,
  runPieces,
  type RunRecord,
  runText,
} from './protocol/run-record.ts';
export type { Topic } from './protocol/topic.ts';
export { boundReached, boundsOf, SPACE_BOUNDS } from './service/space-bounds.ts';
export { refusalDuringUpgrade, refusalOfLevel, upgradeOf } from './service/upgrade.ts';
