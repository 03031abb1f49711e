/** A cold start, a warm call and a hot get of 8 MB, in Python beside JavaScript. */
import { randomBytes } from 'node:crypto';
import { deepStrictEqual } from 'node:assert/strict';
import type { ApiClient } from '../harness/api-client.ts';
import { barOf, Context } from '../harness/context.ts';
import type { Bar } from '../harness/plot.ts';
import { table } from '../report/markdown.ts';
import { figure } from '../report/wording.ts';

const BYTES = 8e6;
const COLD_STARTS = 10;
/** The evaluation of composition has the manual's figure for a warm call. */
const WARM_UP_CALLS = { warm: 1_000, hot: 30 };

const languages = [
  {
    name: 'javascript',
    add: (n: number) => `export default (x) => x + ${n}`,
    length: "export default async (cloud) => (await cloud.get('large')).length",
  },
  {
    name: 'python',
    add: (n: number) => `def main(x):\n    return x + ${n}`,
    length: "def main(cloud):\n    return len(cloud.get('large'))",
  },
] as const;

/** The first call of a function that was just saved. Each has a source of its own. */
async function timeColdStarts(context: Context, api: ApiClient): Promise<Bar[]> {
  const turns = await context.inTurns(languages, 1 + COLD_STARTS, async ({ name, add }, round) => {
    await api.putFunction(`${name}-${round}`, add(round), { language: name });
    const start = performance.now();
    deepStrictEqual((await api.invokeFunction(`${name}-${round}`, { x: 1 })).result, 1 + round);
    return performance.now() - start;
  });
  // The first of each language also meets a new server.
  return [...turns].map(([{ name }, durations]) => barOf(name, durations.slice(1)));
}

/** Median milliseconds. */
type Medians = Readonly<Record<(typeof languages)[number]['name'], number>>;

export interface PythonFigures {
  /** The interpreter, with its version. */
  readonly python: string;
  readonly coldStart: Medians;
  readonly hotGet: Medians;
}

const mediansOf = ([javascript, python]: readonly Bar[]): Medians => ({
  javascript: Number(javascript?.median),
  python: Number(python?.median),
});

export async function measurePython(): Promise<PythonFigures> {
  const context = new Context(false, console.log);
  try {
    const api = context.clientOf(await context.stormglass());
    await api.putKey('large', { $bytes: randomBytes(BYTES).toString('base64') });
    for (const { name, length } of languages)
      await api.putFunction(`${name}-length`, length, { language: name });
    const time = async (
      suffix: string,
      args: Record<string, number>,
      expected: number,
      calls: number,
    ): Promise<Bar[]> => {
      const contestants = languages.map(({ name }) => ({
        name,
        call: async () =>
          deepStrictEqual((await api.invokeFunction(`${name}-${suffix}`, args)).result, expected),
      }));
      await context.warmUp(contestants, { calls, clients: 1 });
      return context.latencies(contestants, { rounds: 3, turnMs: 400 });
    };
    const cold = await timeColdStarts(context, api);
    const warm = await time('1', { x: 1 }, 2, WARM_UP_CALLS.warm);
    const hot = await time('length', {}, BYTES, WARM_UP_CALLS.hot);
    const rows = Object.entries({
      'cold start': cold,
      'warm call': warm,
      'hot get of 8 MB': hot,
    }).map(([name, bars]) => [name, ...bars.map(({ median }) => figure(median))]);
    if (context.leftOut.length > 0) throw new Error('A call failed.');
    const python = `Python ${(await api.cluster()).python}`;
    console.log(table(['median over HTTP, in ms', 'JavaScript', python], rows));
    return { python, coldStart: mediansOf(cold), hotGet: mediansOf(hot) };
  } finally {
    await context.end();
  }
}
