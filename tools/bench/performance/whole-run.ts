/**
 * `npm run bench -- all`: one run of the benches that docs/results/performance.md quotes. It saves their
 * figures in `performance.json`, or in the file of `--out`.
 *
 *     npm run bench -- all --docs                                 also writes the page
 *     npm run bench -- all --docs --evaluate                      also runs and writes the evaluations
 *     npm run bench -- all --docs --from performance.json         writes the page from an earlier run
 *     npm run bench -- all --docs --from performance.json class   the same, but measures `class` again
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { evaluate } from '../evaluations/evaluate.ts';
import { busyCores } from '../harness/process-usage.ts';
import { amend, newReport, readReport, type Report, saveReport } from '../report/report.ts';
import { refusalsText } from '../report/wording.ts';
import { type BenchSection, performancePage } from './page.ts';
import type { PartMessage } from './part-main.ts';
import { pageParts } from './parts.ts';

const PAGE = join(import.meta.dirname, '../../../docs/results/performance.md');
/** Over twice what the longest part takes on two quiet cores. */
const PART_MINUTES_MAX = 10;

/** A part that crashes or hangs ends with its process and its servers, and the others still run. */
async function measureApart(name: string, signal: AbortSignal): Promise<PartMessage> {
  const child = fork(join(import.meta.dirname, 'part-main.ts'), [name], {
    timeout: PART_MINUTES_MAX * 60_000,
  });
  const stop = (): void => void child.kill();
  signal.addEventListener('abort', stop);
  let message: PartMessage | undefined;
  child.on('message', (received: PartMessage) => (message = received));
  const [exitCode] = await once(child, 'close');
  signal.removeEventListener('abort', stop);
  const reason = child.killed
    ? `It took over ${PART_MINUTES_MAX} minutes.`
    : `It ended with exit code ${exitCode}.`;
  return message ?? { outcome: { status: 'failed', reason }, versions: {}, refusals: 0 };
}

/** Yields the report so far after each part. */
async function* measureParts(
  names: readonly string[],
  signal: AbortSignal,
): AsyncGenerator<Report<BenchSection>> {
  if (names.length === 0) return;
  let report: Report<BenchSection> = newReport(false, await busyCores());
  console.log(`Other programs keep ${report.machine.load.toFixed(2)} cores busy.`);
  for (const [index, name] of names.entries()) {
    console.log(`\n${name} (${index + 1} of ${names.length})`);
    const startMs = performance.now();
    const { outcome, versions, refusals } = await measureApart(name, signal);
    if (signal.aborted) return;
    const seconds = Math.round((performance.now() - startMs) / 1_000);
    console.log(
      outcome.status === 'failed' ? `Failed: ${outcome.reason}` : `It took ${seconds} s.`,
    );
    for (const sentence of refusalsText(refusals)) console.log(sentence);
    report = {
      ...report,
      versions: { ...report.versions, ...versions },
      sections: [...report.sections, { name, seconds, refusals, ...outcome }],
    };
    yield report;
  }
}

/** npm runs scripts in the project's root, wherever the command was typed. */
const typed = (path: string): string => resolve(process.env['INIT_CWD'] ?? '.', path);

export async function measureAll(args: readonly string[], signal: AbortSignal): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      docs: { type: 'boolean' },
      evaluate: { type: 'boolean' },
      from: { type: 'string' },
      out: { type: 'string' },
    },
  });
  const { docs, from, out = from ?? 'performance.json' } = values;
  const names = pageParts.map(({ name }) => name);
  const unknown = positionals.find((word) => !names.includes(word));
  if (unknown !== undefined)
    throw new Error(`The page has no part "${unknown}". It has ${names.join(', ')}.`);
  if (docs && from === undefined && positionals.length > 0)
    throw new Error('--docs takes a whole run, so leave out the names, or add --from.');
  if (values.evaluate && (from !== undefined || positionals.length > 0))
    throw new Error('--evaluate takes a whole run, so leave out the names and --from.');
  const earlier = from === undefined ? undefined : await readReport<BenchSection>(typed(from));
  const chosen = earlier === undefined && positionals.length === 0 ? names : positionals;
  let last = earlier;
  for await (const report of measureParts(chosen, signal)) {
    last = amend(earlier, report, names);
    await saveReport(typed(out), last);
  }
  if (last === undefined || signal.aborted) return;
  console.log();
  for (const section of last.sections) {
    if (section.status === 'measured') continue;
    console.log(`${section.name} failed: ${section.reason}`);
    process.exitCode ??= 1;
  }
  if (chosen.length > 0) console.log(`Figures: ${typed(out)}`);
  try {
    // Before the page is written, or the evaluations would name a changed checkout.
    if (values.evaluate) await evaluate(docs ? ['--docs'] : [], signal);
  } finally {
    if (docs) {
      await writeFile(PAGE, performancePage(await readFile(PAGE, 'utf8'), last, pageParts));
      console.log(`Manual:  ${PAGE}`);
    }
  }
}
