/**
 * Measures a version without its value, in the encoding used between worker and server.
 */
import { type Capsule, dependenciesOf, versionOf } from '@stormglass/core';
import { FrameEncoder } from '@stormglass/node';

export interface MetadataSize {
  readonly bytes: number;
  /** Entries of the version's clock. */
  readonly clockLength: number;
  /** Keys that it depends on. */
  readonly dependencies: number;
}

const withoutValue = (capsule: Capsule): Capsule =>
  capsule.kind === 'register'
    ? { ...capsule, writes: capsule.writes.map((write) => ({ ...write, value: null })) }
    : capsule;

/** Field names are sent once per connection, so the encoder is primed before measuring. */
export class MetadataMeter {
  readonly #encoder = new FrameEncoder();
  readonly #emptyBytes: number;

  constructor() {
    const empty = {
      kind: 'register',
      writes: [
        { writer: '', timestamp: 0, context: new Map(), dependencies: new Map(), value: null },
      ],
    };
    const dotted = { ...empty, writes: empty.writes.map((write) => ({ ...write, counter: 0 })) };
    for (const frame of [empty, dotted, empty, dotted]) this.#encoder.encode(frame);
    this.#emptyBytes = this.#encoder.encode({}).length;
  }

  sizeOf(capsule: Capsule): MetadataSize {
    return {
      bytes: this.#encoder.encode(withoutValue(capsule)).length - this.#emptyBytes,
      clockLength: versionOf(capsule).size,
      dependencies: dependenciesOf(capsule).size,
    };
  }
}
