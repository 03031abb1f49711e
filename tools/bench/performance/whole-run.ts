/**
 * `npm run bench -- all`: one run of the benches that docs/results/performance.md quotes. It saves their
 * figures after each bench in `performance.json`, or in the file of `--out`.
 *
 *     npm run bench -- all --docs                                 also writes the page
 *     npm run bench -- all --docs --evaluate                      also runs and writes the evaluations
 *     npm run bench -- all --docs --evaluate --resume             measures only what that run lacks
 *     npm run bench -- all --docs --from performance.json         writes the page from an earlier run
 *     npm run bench -- all --docs --from performance.json class   the same, but measures `class` again
 *     npm run bench -- all --quick                                short warm-ups and few measurements
 */
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { evaluate } from '../evaluations/evaluate.ts';
import { missingIn, readReport } from '../report/report.ts';
import { runParts } from '../report/run-parts.ts';
import { type BenchSection, performancePage } from './page.ts';
import { pageParts } from './parts.ts';

const PAGE = join(import.meta.dirname, '../../../docs/results/performance.md');
const names = pageParts.map(({ name }) => name);

/** npm runs scripts in the project's root, wherever the command was typed. */
const typed = (path: string): string => resolve(process.env['INIT_CWD'] ?? '.', path);

function optionsOf(args: readonly string[]) {
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      docs: flag,
      evaluate: flag,
      quick: flag,
      resume: flag,
      from: { type: 'string' },
      out: { type: 'string' },
    },
  });
  const { docs, resume, from, out = from ?? 'performance.json' } = values;
  const unknown = positionals.find((word) => !names.includes(word));
  if (unknown !== undefined)
    throw new Error(`The page has no part "${unknown}". It has ${names.join(', ')}.`);
  if (docs && from === undefined && positionals.length > 0)
    throw new Error('--docs takes a whole run, so leave out the names, or add --from.');
  for (const whole of ['evaluate', 'resume'] as const) {
    if (values[whole] && (from !== undefined || positionals.length > 0))
      throw new Error(`--${whole} takes a whole run, so leave out the names and --from.`);
  }
  const file = typed(out);
  const resumed = resume && existsSync(file) ? file : undefined;
  return { ...values, named: positionals, file, from: from === undefined ? resumed : typed(from) };
}

export async function measureAll(args: readonly string[], signal: AbortSignal): Promise<void> {
  const { docs, evaluate: evaluates, quick, resume, named, file, from } = optionsOf(args);
  const earlier = from === undefined ? undefined : await readReport<BenchSection>(from);
  const isWhole = resume || (earlier === undefined && named.length === 0);
  const chosen = isWhole ? missingIn(earlier, names) : named;
  // If this run were resumed before its evaluations began, it would take an older run's for its own.
  if (evaluates && earlier === undefined) await rm(typed('evaluation.json'), { force: true });
  const report = await runParts<BenchSection>(
    {
      main: join(import.meta.dirname, 'part-main.ts'),
      names,
      chosen,
      earlier,
      quick: earlier?.quick ?? quick,
      file,
      sectionOf: (failure) => failure,
    },
    signal,
  );
  if (report === undefined || signal.aborted) return;
  console.log(chosen.length > 0 ? `\nFigures: ${file}` : '');
  const flags = Object.entries({ docs, quick: report.quick, resume }).filter(([, isOn]) => isOn);
  try {
    // Before the page is written, or the evaluations would name a changed checkout.
    if (evaluates)
      await evaluate(
        flags.map(([flag]) => `--${flag}`),
        signal,
      );
  } finally {
    for (const section of report.sections) {
      if (section.status === 'measured') continue;
      console.log(`The bench ${section.name} failed: ${section.reason}`);
      process.exitCode ??= 1;
    }
    if (docs) {
      await writeFile(PAGE, performancePage(await readFile(PAGE, 'utf8'), report, pageParts));
      console.log(`Manual:  ${PAGE}`);
    }
  }
}
