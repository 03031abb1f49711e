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
 * The changes of a join that has changed the key. Each begins with the value that the last one ended with.
 * A write that replaces a due value before its sweep makes two: the expiry, and then its own.
 * @param isExpiry the join is that of the owner's tombstone for due writes
 */
export function valueChangesOf(
  held: Capsule | undefined,
  joined: Capsule,
  { isExpiry, nowMs }: { readonly isExpiry: boolean; readonly nowMs: number },
): readonly CausedChange[] {
  const [before, value] = [held && valueOf(held), valueOf(joined)];
  const dueMs = (held && valueExpiryMs(held)) ?? Infinity;
  const isReplaced = before !== value || dueMs !== (valueExpiryMs(joined) ?? Infinity);
  // A sibling that no `get` returned may expire unnoticed.
  if (isExpiry) return isReplaced ? [{ cause: 'expiry', before, value }] : [];
  const cause = value === undefined ? 'delete' : 'write';
  if (held === undefined || dueMs > nowMs || !isReplaced) return [{ cause, before, value }];
  const live = siblingsOf(held).find(({ expiresAtMs = Infinity }) => expiresAtMs > nowMs);
  const left = live?.value ?? undefined;
  const expiry = { cause: 'expiry', before, value: left } as const;
  return (left ?? value) === undefined ? [expiry] : [expiry, { cause, before: left, value }];
}
