/** Runs one benchmark in a process of its own, and sends its section to the parent. */
import { reported } from './benchmarks.ts';
import { runAndExit } from '../harness/runner.ts';
import { runBenchmark } from './run-benchmark.ts';
import { sendSection } from './run-parts.ts';

async function measure([name, flag]: readonly string[], signal: AbortSignal): Promise<void> {
  const benchmark = reported.find((candidate) => candidate.name === name);
  if (benchmark === undefined) throw new Error('A run starts this with the name of a benchmark.');
  const quick = flag === '--quick';
  const section = await runBenchmark(benchmark, { quick, signal, print: console.log });
  if (section !== undefined) await sendSection(section);
}

await runAndExit(measure, process.argv.slice(2));
