/** Runs one benchmark, and tells the console about it. */
import { once } from 'node:events';
import { Context, reasonOf } from '../harness/context.ts';
import type { Benchmark } from '../harness/benchmark.ts';
import { refusalsSoFar } from '../harness/until-taken.ts';
import { table } from '../report/markdown.ts';
import { aboutOf, type Outcome, type Section } from '../report/report.ts';
import { firstCallsTables } from '../report/warm-ups.ts';
import { refusalsText } from '../report/wording.ts';

const PROGRESS_INTERVAL_MS = 15_000;

interface How {
  readonly quick: boolean;
  /** The options of the benchmark itself. */
  readonly args?: readonly string[];
  readonly signal: AbortSignal;
  readonly print: (line: string) => void;
}

/** Once `signal` aborts, it cleans up and resolves to `undefined`. */
export async function runBenchmark(
  benchmark: Benchmark,
  { quick, args = [], signal, print }: How,
): Promise<Section | undefined> {
  const interrupted = once(signal, 'abort').then(() => undefined);
  const start = performance.now();
  const seconds = (): number => Math.round((performance.now() - start) / 1_000);
  const signOfLife = setInterval(() => progress('still working'), PROGRESS_INTERVAL_MS);
  const progress = (text: string): void => {
    signOfLife.refresh();
    if (!signal.aborted) print(`${String(seconds()).padStart(5)} s  ${text}`);
  };
  const context = new Context(quick, progress);
  const refusalsBefore = refusalsSoFar();
  const running = benchmark.run(context, args).then(
    (result): Outcome => ({ status: 'measured', result }),
    (error: unknown): Outcome => ({ status: 'failed', reason: reasonOf(error) }),
  );
  const outcome = await Promise.race([running, interrupted]);
  await context.end();
  clearInterval(signOfLife);
  if (outcome === undefined) return undefined;
  const { leftOut, warmUps } = context;
  if (outcome.status === 'measured') {
    const { tables = [] } = outcome.result;
    progress('Measured');
    for (const { head, rows } of [...tables, ...firstCallsTables(warmUps)])
      print(`\n${table(head, rows)}`);
  }
  const refusals = refusalsSoFar() - refusalsBefore;
  for (const sentence of refusalsText(refusals)) print(sentence);
  return { ...aboutOf(benchmark), ...outcome, seconds: seconds(), refusals, leftOut, warmUps };
}
