export { migrateRenamedDagFields } from './definitions/renamed-dag-fields.ts';
export { PACKED_READ_SEPARATOR, unpackReads } from './history/packed-reads.ts';
export { migrateConcern, migrateMark, migrateSavedAnswer } from './runs/marks.ts';
export { migrateFinding, migrateKeptRequest, migrateKeyedRequests } from './runs/keyed-requests.ts';
