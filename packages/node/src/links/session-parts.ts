/**
 * A large session crosses a link in parts, ahead of its message, so that both ends can spread encoding,
 * decoding and validation over many event-loop turns.
 */
import { emptySession, encodedBytes, type Session } from '@stormglass/core';
import {
  BYTES_PER_TURN_MAX,
  KEYS_PER_TURN_MAX,
  type LinkFrameOf,
  partPacker,
  partsOfWrites,
  partUnpacker,
  WRITES_PER_TURN_MAX,
} from '@stormglass/runtime';
import { FRAME_BYTES_MAX, type FrameEncoder, FrameTooLarge } from './frame-codec.ts';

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
 * Encodes a message in steps: the entries of its session part by part, then the message without them. A
 * session never changes, so the steps may be spread over turns. Only they may use the encoder meanwhile.
 *
 * Throws like {@link FrameEncoder.encode}; all parts together have the limit of one frame. If parts have
 * gone out by then, an empty part first tells the receiver to discard them.
 */
export function* encodeInParts(
  frame: LinkFrameOf<'message'>,
  session: Session,
  encoder: FrameEncoder,
): Generator<Buffer | undefined, void> {
  const written = writtenBytes(session);
  if (written > FRAME_BYTES_MAX) throw new FrameTooLarge(written, FRAME_BYTES_MAX);
  const empty = emptySession(session.invocation, session.attempt, session.level);
  const rest = { ...session, ...empty, participants: session.participants };
  try {
    let bytes = 0;
    for (const part of partsOf(session, empty)) {
      const encoded = encoder.encode(part);
      bytes += encoded.length;
      // Beyond the limit parts are only measured, so that the error has the whole size.
      yield bytes <= FRAME_BYTES_MAX ? encoded : undefined;
    }
    const last = encoder.encode({ ...frame, message: { ...frame.message, session: rest } });
    bytes += last.length;
    if (bytes > FRAME_BYTES_MAX) throw new FrameTooLarge(bytes, FRAME_BYTES_MAX);
    yield last;
  } catch (cause) {
    encoder.resetDictionary();
    yield encoder.encode({ type: 'session-part', session: empty });
    throw cause;
  }
}

function* partsOf(session: Session, empty: Session): Generator<object, void> {
  const pack = partPacker();
  const type = 'session-part';
  for (const writes of partsOfWrites(session.writes)) {
    yield { type, session: empty, writes: pack(writes) };
  }
  for (const field of METADATA_FIELDS) {
    let entries = new Map<string, unknown>();
    let left = session[field].size;
    for (const [key, entry] of session[field]) {
      entries.set(key, entry);
      left -= 1;
      if (entries.size < KEYS_PER_TURN_MAX && left > 0) continue;
      yield { type, session: { ...empty, [field]: entries } };
      entries = new Map();
    }
  }
}

/** Whether the part says that no message follows the parts before it. */
export const discardsParts = ({ session, writes }: LinkFrameOf<'session-part'>): boolean =>
  writes === undefined && metadataEntries(session) === 0;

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
