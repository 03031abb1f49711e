/**
 * The wire form of the frames between machines. Messages are shortened as between a server and a worker.
 */
import {
  type FrameParts,
  LinkDecoder,
  LinkEncoder,
  type MachineFrame,
  ownMachineFrame,
} from '@stormglass/runtime';
import type { Decoder } from './frame-reader.ts';
import type { Encoder } from './frame-writer.ts';

const OWN_TYPES = new Set<unknown>(ownMachineFrame.options.map(({ shape }) => shape.type.value));

export class MachineEncoder implements Encoder<MachineFrame> {
  readonly #roles = new LinkEncoder('server');

  encode(frame: MachineFrame): object | FrameParts {
    return frame.type === 'message' || frame.type === 'ping' ? this.#roles.encode(frame) : frame;
  }

  reset(): object {
    return this.#roles.reset();
  }
}

/** The sender has the cluster's key and has validated what its workers said, so messages are trusted. */
export class MachineDecoder implements Decoder<MachineFrame> {
  readonly #roles = new LinkDecoder('worker');

  get hasParts(): boolean {
    return this.#roles.hasParts;
  }

  decode(wire: unknown): MachineFrame | undefined {
    if (typeof wire === 'object' && wire !== null && 'type' in wire && OWN_TYPES.has(wire.type))
      return ownMachineFrame.parse(wire);
    const frame = this.#roles.decode(wire);
    if (frame === undefined || frame.type === 'message' || frame.type === 'ping') return frame;
    throw new Error(`A machine must not send ${frame.type}`);
  }
}
