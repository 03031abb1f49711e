/**
 * Turns one join at a key's owner into the changes that a key trigger with `on` is notified of
 * (docs/guides/triggers.md#each-change).
 */
import type { EncodedValue } from '../base/ids.ts';
import { siblingsOf, valueOf } from './capsule-view.ts';
import type { Capsule } from './capsule.ts';
import { valueExpiryMs } from './expiry.ts';

export const changeCauses = ['write', 'delete', 'expiry'] as const;
export type ChangeCause = (typeof changeCauses)[number];

/** A change of what a `get` returns. A value is `undefined` where the key has none. */
export interface CausedChange {
  readonly cause: ChangeCause;
  readonly before: EncodedValue | undefined;
  readonly value: EncodedValue | undefined;
}

/**
 * The changes caused by a join that modified the key. Each change starts from the value with which the
 * previous change ended. A write that replaces an expired value before it is swept causes two changes: the
 * expiry, then the write.
 * @param isExpiry whether the join applies the owner's tombstone for expired writes
 */
export function valueChangesOf(
  held: Capsule | undefined,
  joined: Capsule,
  { isExpiry, nowMs }: { readonly isExpiry: boolean; readonly nowMs: number },
): readonly CausedChange[] {
  const [before, value] = [held && valueOf(held), valueOf(joined)];
  const dueMs = (held && valueExpiryMs(held)) ?? Infinity;
  const isReplaced = before !== value || dueMs !== (valueExpiryMs(joined) ?? Infinity);
  // If the expired sibling was not the value that `get` returns, no change is reported.
  if (isExpiry) return isReplaced ? [{ cause: 'expiry', before, value }] : [];
  const cause = value === undefined ? 'delete' : 'write';
  if (held === undefined || dueMs > nowMs || !isReplaced) return [{ cause, before, value }];
  const live = siblingsOf(held).find(({ expiresAtMs = Infinity }) => expiresAtMs > nowMs);
  const left = live?.value ?? undefined;
  const expiry = { cause: 'expiry', before, value: left } as const;
  return (left ?? value) === undefined ? [expiry] : [expiry, { cause, before: left, value }];
}
