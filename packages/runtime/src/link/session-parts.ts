/**
 * A large session crosses a link in parts, ahead of its message, so that both ends can spread encoding,
 * decoding and validation over many event-loop turns.
 */
import { emptySession, encodedBytes, type Session } from '@stormglass/core';
import { partPacker, partUnpacker } from '../encoding/packed-writes.ts';
import { BYTES_PER_TURN_MAX } from '../limits.ts';
import type { LinkFrame, LinkFrameOf, SessionPart } from '../protocol/link-frame.ts';
import { partsOfWrites } from '../turns/write-parts.ts';
import type { LinkLimits } from './link-limits.ts';

type Limits = LinkLimits['parts'];

/** A frame that travels as several wire frames. */
export class FrameParts {
  /** Generated on demand, so that the work can be spread over event-loop turns. */
  readonly frames: Generator<object, void>;
  /**
   * A lower bound on the total size of the parts, so that an oversized frame can be refused before any part
   * is sent.
   */
  readonly bytesMin: number;

  constructor(frames: Generator<object, void>, bytesMin: number) {
    this.frames = frames;
    this.bytesMin = bytesMin;
  }
}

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

const isLarge = (session: Session, { keysMax, writesMax }: Limits): boolean =>
  metadataEntries(session) > keysMax ||
  session.writes.size > writesMax ||
  (session.writes.size > 1 && writtenBytes(session) > BYTES_PER_TURN_MAX);

/**
 * If the message's session is large, splits the frame into parts: first the session's entries, then the
 * message without them.
 */
export function inParts(frame: LinkFrameOf<'message'>, limits: Limits): FrameParts | undefined {
  const { message } = frame;
  if (!('session' in message) || !isLarge(message.session, limits)) return undefined;
  return new FrameParts(framesOf(frame, message.session, limits), writtenBytes(message.session));
}

function* framesOf(
  frame: LinkFrameOf<'message'>,
  session: Session,
  { keysMax, writesMax }: Limits,
): Generator<object, void> {
  const empty = emptySession(session.invocation, session.attempt, session.level);
  const pack = partPacker();
  const type = 'session-part';
  for (const writes of partsOfWrites(session.writes, writesMax)) {
    yield { type, session: empty, writes: pack(writes) };
  }
  for (const field of METADATA_FIELDS) {
    let entries = new Map<string, unknown>();
    let left = session[field].size;
    for (const [key, entry] of session[field]) {
      entries.set(key, entry);
      left -= 1;
      if (entries.size < keysMax && left > 0) continue;
      yield { type, session: { ...empty, [field]: entries } };
      entries = new Map();
    }
  }
  const rest = { ...session, ...empty, participants: session.participants };
  yield { ...frame, message: { ...frame.message, session: rest } };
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

  add(part: SessionPart): void {
    const { reads, readRequirements, causalContext, inheritedContext } = part.session;
    const writes = part.writes === undefined ? [] : this.#unpack(part.writes);
    for (const [key, read] of reads) this.#maps.reads.set(key, read);
    for (const [key, requirement] of readRequirements)
      this.#maps.readRequirements.set(key, requirement);
    for (const [key, clock] of causalContext) this.#maps.causalContext.set(key, clock);
    for (const [key, clock] of inheritedContext) this.#maps.inheritedContext.set(key, clock);
    for (const [key, capsule] of writes) this.#maps.writes.set(key, capsule);
  }

  /**
   * Puts the collected entries into the frame that follows the parts. Throws if that frame has no session.
   */
  complete(frame: LinkFrame): LinkFrame {
    if (frame.type !== 'message' || !('session' in frame.message))
      throw new Error('The parts of a session came without their message');
    const session = { ...frame.message.session, ...this.#maps };
    return { ...frame, message: { ...frame.message, session } };
  }
}
