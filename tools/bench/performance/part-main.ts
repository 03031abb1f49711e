/** Measures one part of the page in a process of its own, and sends its section to the parent. */
import { reasonOf } from '../harness/context.ts';
import { abandonable, runAndExit } from '../harness/runner.ts';
import { refusalsSoFar } from '../harness/until-taken.ts';
import type { Outcome } from '../report/report.ts';
import { sendSection } from '../report/run-parts.ts';
import { refusalsText } from '../report/wording.ts';
import { pageParts } from './parts.ts';

async function measure([name, flag]: readonly string[]): Promise<void> {
  const part = pageParts.find((candidate) => candidate.name === name);
  if (part === undefined)
    throw new Error('`npm run bench -- all` starts this with the name of a part.');
  const outcome = await part.measure(flag === '--quick').then(
    (result): Outcome<unknown> => ({ status: 'measured', result }),
    (error: unknown): Outcome<unknown> => ({ status: 'failed', reason: reasonOf(error) }),
  );
  const refusals = refusalsSoFar();
  for (const sentence of refusalsText(refusals)) console.log(sentence);
  await sendSection({ name: part.name, seconds: process.uptime(), refusals, ...outcome });
}

await runAndExit(abandonable(measure), process.argv.slice(2));
