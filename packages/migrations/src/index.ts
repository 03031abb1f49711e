export { migrateMachineStatus, migrateReport } from './cluster/machine-reports.ts';
export { migrateRenamedDagFields } from './definitions/renamed-dag-fields.ts';
export { migrateEventText } from './history/events.ts';
export { PACKED_READ_SEPARATOR, unpackReads } from './history/packed-reads.ts';
export { migrateRunRecord } from './history/run-records.ts';
export { migrateConcern, migrateMark, migrateSavedAnswer } from './runs/marks.ts';
export { migrateFinding, migrateKeptRequest, migrateKeyedRequests } from './runs/keyed-requests.ts';
export { migrateFetchOutcome, migrateLoggedRequest } from './runs/deliveries.ts';
export { migrateEra } from './storage/eras.ts';
export { migrateBatchIntent, migrateCommitRecord } from './storage/unfinished-changes.ts';
export { migrateBrowserDraft } from './definitions/browser-drafts.ts';
export {
  adviceOnRemovedField,
  migrateBody,
  migrateBundle,
  migrateExperiment,
  migrateInvocation,
} from './definitions/sent-definitions.ts';
export {
  migrateDefinition,
  migrateResponseRule,
  migrateTrigger,
} from './definitions/stored-definitions.ts';
export { withLevelOrigin } from './definitions/flushing-functions.ts';
