/**
 * Migrates the records of changes that a crash may have left unfinished.
 */
import { hasFields } from '../fields.ts';

/** The oldest commit records have no `ordinal`, since an invocation committed only once. */
export const migrateCommitRecord = (record: unknown): unknown =>
  hasFields(record) && record['ordinal'] === undefined ? { ...record, ordinal: 1 } : record;

/** The intent of a batch that saves no DAG may lack `dag`. */
export const migrateBatchIntent = (intent: unknown): unknown =>
  hasFields(intent) && intent['dag'] === undefined ? { ...intent, dag: '' } : intent;
