/** Runs one evaluation in a process of its own, and sends its section to the parent. */
import { runAndExit } from '../harness/runner.ts';
import { sendSection } from '../report/run-parts.ts';
import { evaluations } from './all.ts';
import { runEvaluation } from './run-evaluation.ts';

async function measure([name, flag]: readonly string[], signal: AbortSignal): Promise<void> {
  const evaluation = evaluations.find((candidate) => candidate.name === name);
  if (evaluation === undefined)
    throw new Error('`npm run evaluate` starts this with the name of an evaluation.');
  const section = await runEvaluation(evaluation, {
    quick: flag === '--quick',
    signal,
    print: console.log,
  });
  if (section !== undefined) await sendSection(section);
}

await runAndExit(measure, process.argv.slice(2));
