/**
 * Session tokens for answers. That of a session which knows of very many keys takes several turns.
 */
import { encodeSessionToken, type Session, sessionTokenSteps } from '@stormglass/core';
import { KEYS_PER_TURN_MAX } from '../limits.ts';
import type { Pieces } from '../turns/pieces.ts';

export class Tokens {
  readonly #start: number | undefined;
  readonly #pieces: Pieces;

  /** @param start of the cluster */
  constructor(pieces: Pieces, start: number | undefined) {
    this.#start = start;
    this.#pieces = pieces;
  }

  /** At once, however long it takes. */
  of(session: Session): string {
    return encodeSessionToken(session, this.#start);
  }

  /** `then` runs before this returns, unless it takes long. */
  make(session: Session, then: (token: string) => void): void {
    if (session.causalContext.size + session.readRequirements.size <= KEYS_PER_TURN_MAX) {
      then(this.of(session));
      return;
    }
    let token = '';
    const start = this.#start;
    const steps = function* steps(): Generator<undefined, void> {
      // This turn has sent what the session has written.
      yield;
      token = yield* sessionTokenSteps(session, start);
    };
    this.#pieces.each(
      steps(),
      1,
      () => undefined,
      () => then(token),
    );
  }
}
