/**
 * Runs a generator that a call has returned. Its values are events for the caller, or else the call's result.
 */
import { decode } from './decode.ts';
import { encode } from './encode.ts';
import { sendRequest } from './host.ts';
import { apply, asArray, getPrototypeOf, isPrototypeOf, list } from './primordials.ts';
import { type Gatherer, HELD_LENGTH_MAX, partSender } from './stream-parts.ts';

type Step = (value?: unknown) => IteratorResult<unknown> | Promise<IteratorResult<unknown>>;

function kindOf(example: object) {
  const { prototype } = getPrototypeOf(example) as { prototype: { next: Step; return: Step } };
  return { prototype, next: prototype.next, end: prototype.return };
}

const SYNC = kindOf(function* () {});
const ASYNC = kindOf(async function* () {});

export const isGenerator = (value: unknown): boolean =>
  typeof value === 'object' &&
  (isPrototypeOf(ASYNC.prototype, value) || isPrototypeOf(SYNC.prototype, value));

/** Resolves with whether the call streams, and its caller still listens. */
export const sendChunk = (
  slot: number,
  kind: 'open' | 'response',
  text?: string,
): Promise<boolean> =>
  sendRequest(slot, 'chunk', [kind, text], (_tag, texts) => texts[0] === 'true');

/** One line for each value, since compact JSON has no line break. */
function eventGatherer(): Gatherer<string> {
  let lines: string | undefined;
  return {
    kind: 'event',
    add(text) {
      if ((lines?.length ?? 0) + text.length >= HELD_LENGTH_MAX) return false;
      lines = lines === undefined ? text : `${lines}\n${text}`;
      return true;
    },
    take() {
      const taken = lines;
      lines = undefined;
      return taken;
    },
    textOf: (text) => text,
  };
}

/** Resolves with the values that were not sent. */
export async function runGenerator(slot: number, generator: unknown): Promise<unknown[]> {
  const { next, end } = isPrototypeOf(ASYNC.prototype, generator) ? ASYNC : SYNC;
  const opened = await sendRequest(slot, 'chunk', ['open'], (_tag, texts) => texts[0]);
  const sender = opened === 'true' ? partSender(slot, eventGatherer()) : undefined;
  let isWanted = opened !== 'null';
  const values = list<unknown>();
  try {
    while (isWanted) {
      const step = await apply(next, generator, []);
      if (step.done === true) break;
      // Encoded immediately, since the generator may later change the value.
      const text = encode('A yielded value', step.value) ?? 'null';
      if (sender === undefined) values[values.length] = decode(text);
      else {
        const sent = sender.send(text);
        isWanted = sent === true || (await sent);
      }
    }
  } finally {
    if (sender !== undefined) await sender.drain();
    // A `finally` block may yield too, and the rest of it must still run.
    let step = await apply(end, generator, []);
    while (step.done !== true) step = await apply(next, generator, []);
  }
  return asArray(values);
}
