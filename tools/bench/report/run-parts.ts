/**
 * The course of a run of benches or evaluations. Each part has a process of its own: one that crashes or
 * hangs ends with its servers, and the others still run. The figures are saved after every part.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { busyCores } from '../harness/process-usage.ts';
import { programVersions } from '../harness/programs.ts';
import { amend, newReport, type Outcome, type Part, type Report, saveReport } from './report.ts';

/** About twice what the longest part takes on two quiet cores. */
const PART_MINUTES_MAX = 10;

type Ended = Part & Outcome<unknown>;

interface PartMessage<S> {
  readonly section: S;
  readonly versions: Readonly<Record<string, string>>;
}

interface Run<S extends Ended> {
  /** The module that measures one part. It gets the part's name, then `--quick` or nothing. */
  readonly main: string;
  /** All parts, in the report's order. */
  readonly names: readonly string[];
  readonly chosen: readonly string[];
  /** The report into which the chosen parts go. */
  readonly earlier: Report<S> | undefined;
  readonly quick: boolean;
  readonly file: string;
  /** The section of a part whose process gave none. */
  readonly sectionOf: (failure: Part & { readonly status: 'failed'; readonly reason: string }) => S;
}

/** Hands a part's section to the run that has started this process. */
export async function sendSection(section: Ended): Promise<void> {
  const message: PartMessage<Ended> = { section, versions: Object.fromEntries(programVersions) };
  await new Promise((done, fail) => {
    if (process.send === undefined) fail(new Error('Only a run of its parts starts this module.'));
    else process.send(message, done);
  });
}

async function measureApart<S extends Ended>(
  { main, quick, sectionOf }: Run<S>,
  name: string,
  signal: AbortSignal,
): Promise<PartMessage<S>> {
  const startMs = performance.now();
  const child = fork(main, [name, ...(quick ? ['--quick'] : [])], {
    timeout: PART_MINUTES_MAX * 60_000,
    // Without it, every part and every contestant would strip the same types for over a second.
    env: {
      ...process.env,
      NODE_COMPILE_CACHE: join(import.meta.dirname, '../../../.cache/compiled'),
    },
  });
  const stop = (): void => void child.kill();
  signal.addEventListener('abort', stop);
  let message: PartMessage<S> | undefined;
  child.on('message', (received: PartMessage<S>) => (message = received));
  const [exitCode, endSignal] = await once(child, 'close');
  signal.removeEventListener('abort', stop);
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  const reason = child.killed
    ? `It took over ${PART_MINUTES_MAX} minutes.`
    : `It ended with ${endSignal ?? `exit code ${exitCode}`}.`;
  const { section, versions } = message ?? {
    section: sectionOf({ name, seconds, status: 'failed', reason }),
    versions: {},
  };
  return { section: { ...section, seconds }, versions };
}

/** Returns the report as far as the run came before `signal` aborted; `undefined` if it has no part. */
export async function runParts<S extends Ended>(
  run: Run<S>,
  signal: AbortSignal,
): Promise<Report<S> | undefined> {
  const { names, chosen, earlier, quick, file } = run;
  if (chosen.length === 0) return earlier;
  let report: Report<S> = newReport(quick, await busyCores());
  console.log(`Other programs keep ${report.machine.load.toFixed(2)} cores busy.`);
  let whole = earlier;
  for (const [index, name] of chosen.entries()) {
    if (signal.aborted) break;
    console.log(`\n${name} (${index + 1} of ${chosen.length})`);
    const { section, versions } = await measureApart(run, name, signal);
    const outcome: Outcome<unknown> = section;
    if (signal.aborted && outcome.status === 'failed') break;
    console.log(
      outcome.status === 'failed' ? `Failed: ${outcome.reason}` : `It took ${section.seconds} s.`,
    );
    report = {
      ...report,
      versions: { ...report.versions, ...versions },
      sections: [...report.sections, section],
    };
    whole = amend(earlier, report, names);
    await saveReport(file, whole);
  }
  return whole;
}
