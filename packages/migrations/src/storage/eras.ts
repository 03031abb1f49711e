import { hasFields } from '../fields.ts';

/**
 * Up to format 12, an endpoint stored its answers under other idempotency keys: first under one key for all
 * callers, and then always under the caller's credentials. Before format 20, no record says when that ended.
 */
export const migrateEra = (era: unknown): unknown =>
  hasFields(era) && era['formerKeysUntilMs'] === undefined
    ? { ...era, formerKeysUntilMs: 'unknown' }
    : era;
