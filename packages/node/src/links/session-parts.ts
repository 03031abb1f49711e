/**
 * A large session crosses a link in parts, ahead of its message, so that the receiver can spread
 * decoding and validation over many event-loop turns.
 */
import { emptySession, encodedBytes, type Session } from '@stormglass/core';
import {
  BYTES_PER_TURN_MAX,
  chunksOf,
  KEYS_PER_TURN_MAX,
  type LinkFrameOf,
  partPacker,
  partsOfWrites,
  partUnpacker,
  WRITES_PER_TURN_MAX,
} from '@stormglass/runtime';
import { FRAME_BYTES_MAX, FrameTooLarge } from './frame-codec.ts';

const METADATA_FIELDS = ['reads', 'readRequirements', 'causalContext', 'inheritedContext'] as const;

const metadataEntries = ({
  reads,
  readRequirements,
  causalContext,
  inheritedContext,
}: Session): number =>
  reads.size + readRequirements.size + causalContext.size + inheritedContext.size;

function writtenBytes({ writes }: Session): number {
  let bytes = 0;
  for (const capsule of writes.values()) bytes += encodedBytes(capsule);
  return bytes;
}

export const isLargeSession = (session: Session): boolean =>
  metadataEntries(session) > KEYS_PER_TURN_MAX ||
  session.writes.size > WRITES_PER_TURN_MAX ||
  (session.writes.size > 1 && writtenBytes(session) > BYTES_PER_TURN_MAX);

/**
 * Returns frames that carry the session's entries, and the session without those entries.
 * @throws FrameTooLarge before anything is encoded, if the written values alone exceed the limit
 */
export function splitSession(session: Session): {
  readonly frames: readonly object[];
  readonly rest: Session;
} {
  const bytes = writtenBytes(session);
  if (bytes > FRAME_BYTES_MAX) throw new FrameTooLarge(bytes, FRAME_BYTES_MAX);
  const empty = emptySession(session.invocation, session.attempt, session.level);
  const pack = partPacker();
  const type = 'session-part';
  return {
    frames: [
      ...partsOfWrites(session.writes).map((writes) => ({
        type,
        session: empty,
        writes: pack(writes),
      })),
      ...METADATA_FIELDS.flatMap((field) =>
        chunksOf<[string, unknown]>(session[field], KEYS_PER_TURN_MAX).map((entries) => ({
          type,
          session: { ...empty, [field]: new Map(entries) },
        })),
      ),
    ],
    rest: { ...session, ...empty, participants: session.participants },
  };
}

type Mutable<Entries> = Entries extends ReadonlyMap<infer K, infer V> ? Map<K, V> : never;
type SessionMaps = {
  readonly [Field in (typeof METADATA_FIELDS)[number] | 'writes']: Mutable<Session[Field]>;
};

/** Collects the parts of one session at the receiver. */
export class SessionAssembly {
  readonly #unpack = partUnpacker();
  readonly #maps: SessionMaps = {
    reads: new Map(),
    readRequirements: new Map(),
    causalContext: new Map(),
    inheritedContext: new Map(),
    writes: new Map(),
  };

  add(part: LinkFrameOf<'session-part'>): void {
    const { reads, readRequirements, causalContext, inheritedContext } = part.session;
    const writes = part.writes === undefined ? [] : this.#unpack(part.writes);
    for (const [key, read] of reads) this.#maps.reads.set(key, read);
    for (const [key, requirement] of readRequirements)
      this.#maps.readRequirements.set(key, requirement);
    for (const [key, clock] of causalContext) this.#maps.causalContext.set(key, clock);
    for (const [key, clock] of inheritedContext) this.#maps.inheritedContext.set(key, clock);
    for (const [key, capsule] of writes) this.#maps.writes.set(key, capsule);
  }

  complete(rest: Session): Session {
    return { ...rest, ...this.#maps };
  }
}
