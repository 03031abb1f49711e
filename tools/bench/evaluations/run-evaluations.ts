/** Runs evaluations one after the other, and tells the console about them. */
import { once } from 'node:events';
import { programVersions } from '../harness/programs.ts';
import { Context, reasonOf } from '../harness/context.ts';
import type { Evaluation } from '../harness/evaluation.ts';
import { refusalsSoFar } from '../harness/until-taken.ts';
import { table } from '../report/markdown.ts';
import { newReport, type Outcome, type Report } from '../report/report.ts';
import { refusalsText } from '../report/wording.ts';

const SIGN_OF_LIFE_MS = 15_000;

interface How {
  readonly quick: boolean;
  /** The cores that other programs keep busy. */
  readonly load: number;
  readonly signal: AbortSignal;
  readonly print: (line: string) => void;
}

/** Yields the report so far after each evaluation. Once `signal` aborts, it cleans up and ends. */
export async function* runEvaluations(
  evaluations: readonly Evaluation[],
  { quick, load, signal, print }: How,
): AsyncGenerator<Report> {
  let report: Report = newReport(quick, load);
  const interrupted = once(signal, 'abort').then(() => undefined);
  for (const [index, { run, ...about }] of evaluations.entries()) {
    if (signal.aborted) return;
    print(`\n${about.title} (${index + 1} of ${evaluations.length})`);
    const start = performance.now();
    const seconds = (): number => Math.round((performance.now() - start) / 1_000);
    const signOfLife = setInterval(() => progress('still working'), SIGN_OF_LIFE_MS);
    const progress = (text: string): void => {
      signOfLife.refresh();
      if (!signal.aborted) print(`${String(seconds()).padStart(5)} s  ${text}`);
    };
    const context = new Context(quick, progress);
    const refusalsBefore = refusalsSoFar();
    const running = run(context).then(
      (result): Outcome => ({ status: 'measured', result }),
      (error: unknown): Outcome => ({ status: 'failed', reason: reasonOf(error) }),
    );
    const outcome = await Promise.race([running, interrupted]);
    await context.end();
    clearInterval(signOfLife);
    if (outcome === undefined) return;
    progress(outcome.status === 'measured' ? outcome.result.finding : `Failed: ${outcome.reason}`);
    const tables = outcome.status === 'measured' ? (outcome.result.tables ?? []) : [];
    for (const { head, rows } of tables) print(`\n${table(head, rows)}`);
    const refusals = refusalsSoFar() - refusalsBefore;
    for (const sentence of refusalsText(refusals)) progress(sentence);
    const { leftOut } = context;
    const section = { ...about, ...outcome, seconds: seconds(), refusals, leftOut };
    report = {
      ...report,
      versions: { ...report.versions, ...Object.fromEntries(programVersions) },
      sections: [...report.sections, section],
    };
    yield report;
  }
}
