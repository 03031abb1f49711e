/**
 * Migrates the keyed requests that a run passes to its next segment and to its retry.
 */
import { type Fields, hasFields } from '../fields.ts';
import { UNKNOWN_CASE } from './marks.ts';

/** In format 17 a request needs no action exactly if a checkpoint has committed it. */
export const migrateKeptRequest = (request: unknown): unknown =>
  hasFields(request) && request['isAccountedFor'] === undefined
    ? { ...request, isAccountedFor: request['committed'] !== undefined }
    : request;

/**
 * Format 17 recorded neither the id of a finding nor its idempotency key. Up to format 19, a call could get
 * the response to a request with another key. As with a reused key, its own operation may not have been done.
 */
export function migrateFinding(finding: unknown): unknown {
  if (!hasFields(finding)) return finding;
  const { id = UNKNOWN_CASE, key = '', kind } = finding;
  const isCurrent = id === finding['id'] && key === finding['key'] && kind !== 'reused-response';
  if (isCurrent) return finding;
  return { ...finding, id, key, ...(kind === 'reused-response' && { kind: 'reused-key' }) };
}

const listIn = (record: Fields, field: string): readonly unknown[] =>
  Array.isArray(record[field]) ? record[field] : [];

/** Formats 18 and 19 keep the findings of the kind `reused-response` in a list of their own, `reuses`. */
export function migrateKeyedRequests(kept: unknown): unknown {
  if (!hasFields(kept) || !Array.isArray(kept['reuses'])) return kept;
  const { reuses: _reuses, ...rest } = kept;
  return { ...rest, findings: [...listIn(kept, 'findings'), ...listIn(kept, 'reuses')] };
}
