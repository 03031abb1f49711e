/**
 * The stored form of a block's runs or events. The controller's own are one zstd frame. The parts that
 * machines have closed go before it: a zero byte, the length of a head, that head as JSON, and their frames.
 */
import type { SQLOutputValue } from 'node:sqlite';

/** For each group: the number of its first event, and the machine and incarnation of each of its parts. */
export type EventsHead = [first: number, senders: [machine: string, incarnation: number][]][];
/** The first block of each period in which the runs began. */
export type RunsHead = [period: string, firstBlock: number][];

/** No zstd frame begins with this byte. */
const HAS_PARTS = 0;
const HEAD_AT = 5;

/** `undefined` if there are no parts. */
export function storedParts(
  head: EventsHead | RunsHead,
  parts: readonly Uint8Array[],
): Uint8Array | undefined {
  if (parts.length === 0) return undefined;
  const text = Buffer.from(JSON.stringify([head, parts.map(({ length }) => length)]));
  const stored = Buffer.allocUnsafeSlow(
    parts.reduce((sum, { length }) => sum + length, HEAD_AT + text.length),
  );
  stored[0] = HAS_PARTS;
  let at = stored.writeUInt32LE(text.length, 1);
  for (const part of [text, ...parts]) {
    stored.set(part, at);
    at += part.length;
  }
  return stored;
}

export function withOwnPart(
  parts: Uint8Array | undefined,
  own: Uint8Array | null,
): Uint8Array | null {
  if (parts === undefined) return own;
  return own === null ? parts : Buffer.concat([parts, own]);
}

interface Parts<Head> {
  readonly head: Head | undefined;
  readonly closed: readonly Uint8Array[];
  readonly own: Uint8Array | undefined;
}

export function partsOf<Head extends EventsHead | RunsHead>(
  value: SQLOutputValue | undefined,
): Parts<Head> {
  const own = value instanceof Uint8Array ? value : undefined;
  if (own?.[0] !== HAS_PARTS) return { head: undefined, closed: [], own };
  const stored = Buffer.from(own.buffer, own.byteOffset, own.length);
  let at = HEAD_AT + stored.readUInt32LE(1);
  const [head, lengths]: [Head, number[]] = JSON.parse(stored.toString('utf8', HEAD_AT, at));
  const closed = lengths.map((length) => stored.subarray(at, (at += length)));
  return { head, closed, own: at < stored.length ? stored.subarray(at) : undefined };
}
