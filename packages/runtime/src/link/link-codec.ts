/**
 * Turns the frames of one direction of a link into their wire form, and back. The wire form is plain data
 * and may refer to earlier frames, so a decoder must get every frame of its encoder, in order. A new
 * connection needs a new pair.
 */
import {
  type LinkFrame,
  type LinkFrameOf,
  schemaOfFrame,
  type WireFrame,
  type WireMessage,
} from '../protocol/link-frame.ts';
import { DependencyDecoder, DependencyEncoder } from './dependency-interning.ts';
import { LINK_LIMITS, type LinkLimits } from './link-limits.ts';
import { packedMessage } from './packed-message.ts';
import { PlanDecoder, PlanEncoder, type ShortStart } from './plan-interning.ts';
import { type FrameParts, inParts, SessionAssembly } from './session-parts.ts';
import { shortResult } from './short-result.ts';
import { VersionDecoder, VersionEncoder } from './version-interning.ts';
import { ServerValues, WorkerValues, type WrittenValues } from './written-values.ts';

/**
 * The end of a link that a process holds: `server` or `worker` on a link between the two, and `peer` on
 * a link between workers. The server runs no user code, so its frames are the only ones that are not
 * validated.
 */
export type LinkSide = 'server' | 'worker' | 'peer';

const encoderTables = (limits: LinkLimits) => ({
  plans: new PlanEncoder(limits.plansMax),
  dependencies: new DependencyEncoder(limits.dependencies),
  versions: new VersionEncoder(limits.versions),
});

const decoderTables = (limits: LinkLimits) => ({
  plans: new PlanDecoder(),
  dependencies: new DependencyDecoder(limits.dependencies),
  versions: new VersionDecoder(limits.versions),
});

export class LinkEncoder {
  readonly #side: LinkSide;
  readonly #limits: LinkLimits;
  readonly #values: WrittenValues | undefined;
  #tables: ReturnType<typeof encoderTables>;

  /** @param side the sender's side of the link */
  constructor(side: LinkSide, limits = LINK_LIMITS, values?: WrittenValues) {
    this.#values = values;
    this.#side = side;
    this.#limits = limits;
    this.#tables = encoderTables(limits);
  }

  /** One wire frame, or {@link FrameParts}, which must all be sent before the next frame. */
  encode(sent: LinkFrame): object | FrameParts {
    const frame = this.#values?.encode(sent) ?? sent;
    if (frame.type === 'message')
      return this.#side === 'server' ? this.#fromServer(frame) : this.#fromWorker(frame);
    return frame;
  }

  /**
   * Call this when an encoded frame, or one of its parts, was not sent. Returns the wire frame to send next,
   * which resynchronizes the decoder.
   */
  reset(): WireFrame {
    this.#values?.markUnsent();
    this.#tables = encoderTables(this.#limits);
    return { type: 'reset' };
  }

  /**
   * The server's frames are never split into parts. Parts exist to spread validation over event-loop turns,
   * and the server's frames are not validated.
   */
  #fromServer(frame: LinkFrameOf<'message'>): object {
    const { plans, dependencies } = this.#tables;
    const { message } = frame;
    return message.type === 'executor.start'
      ? plans.encode(frame, message)
      : dependencies.encode(frame);
  }

  #fromWorker(frame: LinkFrameOf<'message'>): object | FrameParts {
    const special = shortResult(frame) ?? inParts(frame, this.#limits.parts);
    if (special !== undefined) return special;
    const message = packedMessage(frame.message, this.#limits.packedEntriesMin);
    if (message !== frame.message) return { ...frame, message };
    return this.#values === undefined ? frame : this.#tables.versions.encode(frame);
  }
}

export class LinkDecoder {
  readonly #side: LinkSide;
  readonly #limits: LinkLimits;
  #tables: ReturnType<typeof decoderTables>;
  readonly #values: WrittenValues | undefined;
  #assembly: SessionAssembly | undefined;

  /** @param side the receiver's side of the link */
  constructor(side: LinkSide, limits = LINK_LIMITS, values?: WrittenValues) {
    this.#values = values;
    this.#side = side;
    this.#limits = limits;
    this.#tables = decoderTables(limits);
  }

  /** Whether some parts of a frame have arrived and the rest is still missing. */
  get hasParts(): boolean {
    return this.#assembly !== undefined;
  }

  /**
   * Returns the frame that this wire frame completes, if any. Throws on a protocol violation, after which the
   * decoder is unusable.
   */
  decode(received: unknown): LinkFrame | undefined {
    const wire = this.#side === 'worker' ? trusted(received) : validated(received);
    if (wire.type === 'reset') {
      this.#tables = decoderTables(this.#limits);
      this.#assembly = undefined;
      return undefined;
    }
    if (wire.type === 'session-part') {
      (this.#assembly ??= new SessionAssembly()).add(wire);
      return undefined;
    }
    const frame = this.#restored(wire);
    const assembly = this.#assembly;
    this.#assembly = undefined;
    const whole = assembly === undefined ? frame : assembly.complete(frame);
    return this.#values?.decode(whole) ?? whole;
  }

  #restored(wire: LinkFrame | WireMessage | ShortStart): LinkFrame {
    const { plans, dependencies, versions } = this.#tables;
    if (wire.type === 'start') return plans.decode(wire);
    return wire.type === 'message' ? versions.decode(dependencies.decode(wire)) : wire;
  }
}

/**
 * Creates the encoder and the decoder for one end of a link.
 * @param numbersValues whether to replace large written values and validated versions by numbers. Set it only
 * if the other end does too.
 */
export function linkCodec(
  side: LinkSide,
  numbersValues: boolean,
  limits = LINK_LIMITS,
): { readonly encoder: LinkEncoder; readonly decoder: LinkDecoder } {
  const Values = side === 'worker' ? WorkerValues : ServerValues;
  const values = numbersValues ? new Values(limits.values) : undefined;
  return {
    encoder: new LinkEncoder(side, limits, values),
    decoder: new LinkDecoder(side, limits, values),
  };
}

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a worker trusts its server
const trusted = (received: unknown) => received as WireFrame | ShortStart;

function validated(received: unknown): WireFrame {
  const parsed = schemaOfFrame(received).safeParse(received);
  if (!parsed.success) throw parsed.error;
  return parsed.data;
}
