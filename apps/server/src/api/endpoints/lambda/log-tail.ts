/**
 * Collects the end of one run's log, in the lines that Lambda writes. It listens while the run continues,
 * because a machine of a cluster keeps no log of its own.
 */
import { type InvocationId, MAIN_SPACE } from '@stormglass/core';
import { type Cluster, eventOriginMs } from '../../../adapters/cluster/cluster.ts';

const TAIL_BYTES = 4_096;

const isContinuation = (byte = 0): boolean => byte >> 6 === 0b10;

export class LogTail {
  readonly stop: () => void;
  readonly #cluster: Cluster;
  readonly #id: InvocationId;
  /** A character has at least one byte, so as many characters as bytes are enough. */
  #text: string;

  constructor(cluster: Cluster, id: InvocationId, version: string) {
    this.#cluster = cluster;
    this.#id = id;
    this.#text = `START RequestId: ${id} Version: ${version}\n`;
    this.stop = cluster.ownEvents.router.onAppend((entry) => {
      if (entry.invocation !== id || entry.kind !== 'log') return;
      const event = entry.event();
      if (event.kind !== 'log' || (entry.space ?? MAIN_SPACE) !== cluster.space) return;
      const time = new Date(eventOriginMs(cluster) + entry.at / 1_000).toISOString();
      this.#add(`${time}\t${id}\t${event.level.toUpperCase()}\t${event.text}\n`);
    });
  }

  /** The last 4 KB in base64, from the start of a character. Call it once, when the run has been answered. */
  async end(durationUs: number): Promise<string> {
    await this.#cluster.ownEvents.whenLogged();
    const duration = `Duration: ${(durationUs / 1_000).toFixed(2)} ms`;
    this.#add(`END RequestId: ${this.#id}\nREPORT RequestId: ${this.#id}\t${duration}\t\n`);
    const bytes = Buffer.from(this.#text);
    let start = Math.max(0, bytes.length - TAIL_BYTES);
    while (isContinuation(bytes[start])) start += 1;
    return bytes.toString('base64', start);
  }

  #add(lines: string): void {
    this.#text = (this.#text + lines).slice(-TAIL_BYTES);
  }
}
