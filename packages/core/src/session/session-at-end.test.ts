// Shrinking a finished session changes neither its token nor its commit.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allLevels, levelTraits } from '../base/consistency-level.ts';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { clockOf } from '../clock/vector-clock.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { reportsAllReads, sessionAtEnd } from './session-at-end.ts';
import { recordRead, recordWrite, startSession } from './session-steps.ts';
import { encodeSessionToken, SEEN_KEYS_MAX } from './session-token.ts';
import { writesToCommit } from './writes-to-commit.ts';

const KEYS = 3 * SEEN_KEYS_MAX;
const keyArbitrary = fc.integer({ min: 0, max: KEYS - 1 });

const capsuleOf = (writer: string) =>
  registerOf({
    ...{ writer, counter: 1, timestamp: 1, value: '1' },
    ...{ context: new Map(), dependencies: NO_DEPENDENCIES },
  });

test('[SES12] a session shrunk to its last reads has the same token and commit', () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...allLevels),
      fc.record({
        inheritedContext: fc.integer({ min: 0, max: KEYS }),
        reads: fc.integer({ min: 0, max: KEYS }),
      }),
      fc.array(keyArbitrary, { maxLength: 3 }),
      (level, counts, written) => {
        const seen = new Map(
          Array.from({ length: counts.inheritedContext }, (_, at) => [
            `k${2 * at}`,
            clockOf([['w', 1]]),
          ]),
        );
        let whole = startSession({
          ...{ invocation: 'i1', attempt: 1, level },
          token: { causalContext: NO_DEPENDENCIES, seen },
        });
        for (let at = 0; at < counts.reads; at += 1) {
          const read = { key: `k${at}`, self: 'c1', closure: NO_DEPENDENCIES };
          whole = recordRead(whole, { ...read, capsule: at % 2 === 0 ? 'absent' : capsuleOf('r') });
        }
        for (const at of written) {
          whole = recordWrite(whole, { key: `k${at}`, capsule: capsuleOf('own') });
        }
        const versions = new Map([...whole.reads].map(([key, { version }]) => [key, version]));
        const end = sessionAtEnd(whole, reportsAllReads(whole) ? versions : undefined);
        expect(encodeSessionToken(end)).toBe(encodeSessionToken(whole));
        expect(writesToCommit(end)).toEqual(writesToCommit(whole));
        // A commit that validates every read needs them all.
        if (levelTraits[level].validatesAll) expect(end.reads.size).toBe(whole.reads.size);
        else expect(end.reads.size).toBeLessThanOrEqual(SEEN_KEYS_MAX + written.length);
      },
    ),
  );
});
