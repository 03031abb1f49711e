/**
 * Computes the part of a session that the scheduler must lock and validate before an unsafe request or a
 * chunk is sent (docs/internals/runs.md#what-leaves-a-run).
 */
import {
  isValidating,
  type Key,
  type Session,
  sideBySideKeyOf,
  type VectorClock,
  versionOf,
  versionsToValidate,
} from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';

type Basis = MessageOf<'scheduler.outbound'>['basis'];

/** The basis of an external effect; `undefined` if there is nothing new to lock or validate. */
export const basisOf = (
  local: {
    requestBases: RequestBases | undefined;
    readonly sharedKeys: ReadonlySet<Key> | undefined;
  },
  session: Session,
): Basis =>
  isValidating(session)
    ? (local.requestBases ??= new RequestBases()).next(session, local.sharedKeys)
    : undefined;

/**
 * Remembers what this executor has already reported for one attempt. Otherwise each item of a list would
 * repeat the versions of all earlier items.
 */
export class RequestBases {
  readonly #validated = new Map<Key, VectorClock>();
  readonly #written = new Map<Key, unknown>();

  #last: Session | undefined;

  /**
   * Returns what has changed since the last call. `undefined` if the session is unchanged, as between most
   * chunks.
   */
  next(session: Session, sharedKeys?: ReadonlySet<Key>): Basis {
    if (session === this.#last) return undefined;
    this.#last = session;
    const validated = new Map<Key, VectorClock>();
    const written = new Map<Key, VectorClock>();
    const writtenBy = new Map<Key, string>();
    for (const [key, version] of versionsToValidate(session) ?? []) {
      if (this.#validated.get(key) !== version) validated.set(key, version);
      this.#validated.set(key, version);
      const own = session.writes.get(key);
      if (own?.kind !== 'register' || this.#written.get(key) === own) continue;
      written.set(key, versionOf(own));
      this.#written.set(key, own);
      const writer = session.writtenBy?.get(key);
      if (writer !== undefined) writtenBy.set(key, writer);
    }
    const isShared = (key: Key): boolean =>
      sharedKeys?.has(key) === true && !session.writes.has(key);
    const shared = sharedKeys && validated.keys().filter(isShared).toArray();
    return {
      ...(shared && { shared }),
      validated,
      written,
      ...(writtenBy.size > 0 && { writtenBy }),
      putSideBySide: sideBySideKeyOf(session),
    };
  }
}
