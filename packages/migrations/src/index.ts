export { migrateRenamedDagFields } from './definitions/renamed-dag-fields.ts';
export { migrateConcern, migrateMark } from './runs/marks.ts';
