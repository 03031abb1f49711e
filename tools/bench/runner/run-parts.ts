/**
 * The course of a run of benchmarks. Each part has a process of its own: one that crashes or
 * hangs ends with its servers, and the others still run. The figures are saved after every part.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Benchmark } from '../harness/benchmark.ts';
import { busyCores } from '../harness/process-usage.ts';
import { programVersions } from '../harness/programs.ts';
import {
  aboutOf,
  amend,
  newReport,
  type Report,
  saveReport,
  type Section,
} from '../report/report.ts';

/** About twice what the longest part takes on two quiet cores. */
const PART_MINUTES_MAX = 10;

interface PartMessage {
  readonly section: Section;
  readonly versions: Readonly<Record<string, string>>;
}

interface Run {
  /** The module that measures one part. It gets the part's name, then `--quick` or nothing. */
  readonly main: string;
  /** All parts, in the report's order. */
  readonly all: readonly Benchmark[];
  readonly chosen: readonly Benchmark[];
  /** The report into which the chosen parts go. */
  readonly earlier: Report | undefined;
  readonly quick: boolean;
  readonly file: string;
}

/** Hands a part's section to the run that has started this process. */
export async function sendSection(section: Section): Promise<void> {
  const message: PartMessage = { section, versions: Object.fromEntries(programVersions) };
  await new Promise((done, fail) => {
    if (process.send === undefined) fail(new Error('Only a run of its parts starts this module.'));
    else process.send(message, done);
  });
}

async function measureApart(
  { main, quick }: Run,
  benchmark: Benchmark,
  signal: AbortSignal,
): Promise<PartMessage> {
  const startMs = performance.now();
  const child = fork(main, [benchmark.name, ...(quick ? ['--quick'] : [])], {
    timeout: PART_MINUTES_MAX * 60_000,
    // Without it, every part and every contestant would strip the same types for over a second.
    env: {
      ...process.env,
      NODE_COMPILE_CACHE: join(import.meta.dirname, '../../../.cache/compiled'),
    },
  });
  const stop = (): void => void child.kill();
  signal.addEventListener('abort', stop);
  let message: PartMessage | undefined;
  child.on('message', (received: PartMessage) => (message = received));
  const [exitCode, endSignal] = await once(child, 'close');
  signal.removeEventListener('abort', stop);
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  const reason = child.killed
    ? `It took over ${PART_MINUTES_MAX} minutes.`
    : `It ended with ${endSignal ?? `exit code ${exitCode}`}.`;
  const { section, versions }: PartMessage = message ?? {
    section: { ...aboutOf(benchmark), seconds, leftOut: [], status: 'failed', reason },
    versions: {},
  };
  return { section: { ...section, seconds }, versions };
}

/** Returns the report as far as the run came before `signal` aborted; `undefined` if it has no part. */
export async function runParts(run: Run, signal: AbortSignal): Promise<Report | undefined> {
  const { all, chosen, earlier, quick, file } = run;
  if (chosen.length === 0) return earlier;
  let report: Report = newReport(quick, await busyCores());
  console.log(`Other programs keep ${report.machine.load.toFixed(2)} cores busy.`);
  let whole = earlier;
  for (const [index, benchmark] of chosen.entries()) {
    if (signal.aborted) break;
    console.log(`\n${benchmark.name} (${index + 1} of ${chosen.length})`);
    const { section, versions } = await measureApart(run, benchmark, signal);
    if (signal.aborted && section.status === 'failed') break;
    console.log(
      section.status === 'failed' ? `Failed: ${section.reason}` : `It took ${section.seconds} s.`,
    );
    report = {
      ...report,
      versions: { ...report.versions, ...versions },
      sections: [...report.sections, section],
    };
    whole = amend(earlier, report, all);
    await saveReport(file, whole);
  }
  return whole;
}
