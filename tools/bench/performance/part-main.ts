/** Measures one part of the page in a process of its own, and sends the outcome to its parent. */
import { reasonOf } from '../harness/context.ts';
import { programVersions } from '../harness/programs.ts';
import { abandonable, runAndExit } from '../harness/runner.ts';
import { refusalsSoFar } from '../harness/until-taken.ts';
import type { Outcome } from '../report/report.ts';
import { pageParts } from './parts.ts';

export interface PartMessage {
  readonly outcome: Outcome<unknown>;
  readonly versions: Readonly<Record<string, string>>;
  readonly refusals: number;
}

async function measure([name]: readonly string[]): Promise<void> {
  const part = pageParts.find((one) => one.name === name);
  if (part === undefined || process.send === undefined)
    throw new Error('`npm run bench -- all` starts this with the name of a part.');
  const outcome = await part.measure().then(
    (result): Outcome<unknown> => ({ status: 'measured', result }),
    (error: unknown): Outcome<unknown> => ({ status: 'failed', reason: reasonOf(error) }),
  );
  const versions = Object.fromEntries(programVersions);
  const message: PartMessage = { outcome, versions, refusals: refusalsSoFar() };
  await new Promise((done) => void process.send?.(message, done));
}

await runAndExit(abandonable(measure), process.argv.slice(2));
