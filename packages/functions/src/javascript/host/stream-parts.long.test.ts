import type { Chunk, CloudReply, Outcome } from '@stormglass/runtime';
import { afterAll, expect, test } from 'vitest';
import { planFunction } from './analyze-function.ts';
import { createIsolateHost } from './isolate-host.ts';

const host = createIsolateHost();
afterAll(() => host.close());
let version = 0;

/** Runs a function that may always run ahead. A round trip ends when the isolate has been left. */
async function stream(body: string, { isOpen = true, kind = 'function*' } = {}) {
  version += 1;
  const source = `export default async ${kind} (cloud) { ${body} }`;
  const planned = planFunction({ name: 'f', source, version });
  if (!planned.ok) throw new Error(planned.failure.detail);
  const crossings: string[][] = [];
  /** A sleep of the function lasts until the value "last" has crossed. */
  const hasSentLast = Promise.withResolvers<void>();
  const onChunk = (chunk: Chunk, reply: (reply: CloudReply) => void): void => {
    if (chunk.kind === 'hang-up') return;
    if (chunk.kind === 'event') crossings.push(chunk.value.split('\n'));
    if (chunk.kind === 'bytes') crossings.push([Buffer.from(chunk.base64, 'base64').toString()]);
    if (crossings.at(-1)?.at(-1) === '"last"') hasSentLast.resolve();
    if (chunk.kind === 'drain') setImmediate(reply, { status: 'values', values: [String(isOpen)] });
    else reply({ status: 'values', values: ['true', 'ahead'] });
  };
  const outcome = await new Promise<Outcome>((finished) =>
    host.start(
      { id: String(version), definition: planned.value.definition, arguments: [] },
      {
        request(request, reply) {
          if (request.type === 'chunk') onChunk(request.chunk, reply);
          else void hasSentLast.promise.then(() => reply({ status: 'done' }));
        },
        log() {},
        finished,
      },
    ),
  );
  return { outcome, crossings };
}

const ROWS = 'for (let row = 0; row < 10_000; row += 1) yield row;';
const rows = Array.from({ length: 10_000 }, (_, row) => String(row));

test.each([
  ['returns', '', 'returned'],
  ['throws', 'throw new Error("no")', 'failed'],
])('quick rows cross together, and all before the generator %s', async (_how, end, status) => {
  const { outcome, crossings } = await stream(`${ROWS} ${end}`);
  expect([outcome.status, crossings.flat()]).toEqual([status, rows]);
  expect(crossings.length).toBeLessThan(2_500);
  expect(Math.max(...crossings.map((texts) => texts.join().length))).toBeLessThanOrEqual(4_096);
});

test('the last rows of a burst cross while the generator waits', async () => {
  const { outcome, crossings } = await stream(
    `${ROWS} yield 'a\\nb'; yield 'last'; await cloud.sleep(1);`,
  );
  expect([outcome.status, crossings.flat().length]).toEqual(['returned', 10_002]);
});

test('a hang-up at the end of a round trip ends the generator', async () => {
  const { outcome } = await stream('for (;;) yield 1;', { isOpen: false });
  expect(outcome.status).toBe('returned');
});

test('the quick parts of a body cross as one, also from a buffer that the source reuses', async () => {
  const { outcome, crossings } = await stream(
    `let row = 0; const reused = new Uint8Array(9), encoder = new TextEncoder();
    return new Response(new ReadableStream({ pull(controller) {
      if (row === 10_000) return controller.close();
      controller.enqueue(reused.subarray(1, 1 + encoder.encodeInto(row++ + ',', reused.subarray(1)).written));
    } }, { highWaterMark: 0 }));`,
    { kind: 'function' },
  );
  expect([outcome.status, crossings.flat().join('')]).toEqual(['returned', `${rows.join()},`]);
  expect(crossings.length).toBeLessThan(2_500);
  expect(Math.max(...crossings.flat().map(({ length }) => length))).toBeLessThanOrEqual(4_096);
});
