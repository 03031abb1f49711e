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
  const turns = await context.inTurns(languages, COLD_STARTS, async ({ name, add }, round) => {
    await api.putFunction(`${name}-${round}`, add(round), { language: name });
    const start = performance.now();
    deepStrictEqual((await api.invokeFunction(`${name}-${round}`, { x: 1 })).result, 1 + round);
    return performance.now() - start;
  });
  return [...turns].map(([{ name }, durations]) => barOf(name, durations));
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
    const time = (
      suffix: string,
      args: Record<string, number>,
      expected: number,
      warmUpMs: number,
    ) =>
      context.latencies(
        languages.map(({ name }) => ({
          name,
          call: async () =>
            deepStrictEqual((await api.invokeFunction(`${name}-${suffix}`, args)).result, expected),
        })),
        { rounds: 3, turnMs: 400, warmUpMs },
      );
    const cold = await timeColdStarts(context, api);
    const warm = await time('1', { x: 1 }, 2, 2_500);
    const hot = await time('length', {}, BYTES, 500);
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
