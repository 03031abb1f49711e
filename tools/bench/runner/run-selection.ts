/** Runs the chosen benchmarks, and writes their JSON, their HTML page and the manual's page. */
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { reported } from './benchmarks.ts';
import { RESULTS_PAGE, updateManual } from '../report/manual.ts';
import { renderPage } from '../report/page.ts';
import { missingIn, readReport } from '../report/report.ts';
import type { Options } from './options.ts';
import { runParts } from './run-parts.ts';

export async function runSelection(
  { chosen, quick, out, from, resume, docs }: Options,
  signal: AbortSignal,
): Promise<void> {
  const file = `${out}.json`;
  await mkdir(dirname(out), { recursive: true });
  const earlierFile = from ?? (resume && existsSync(file) ? file : undefined);
  const earlier = earlierFile === undefined ? undefined : await readReport(earlierFile);
  const report = await runParts(
    {
      main: join(import.meta.dirname, 'benchmark-main.ts'),
      all: reported,
      chosen: missingIn(resume ? earlier : undefined, chosen),
      earlier,
      quick: earlier?.quick ?? quick,
      file,
    },
    signal,
  );
  if (report === undefined) return;
  await writeFile(`${out}.html`, await renderPage(report));
  console.log();
  for (const section of report.sections) {
    for (const { name, reason } of section.leftOut)
      console.log(`${section.name} left out ${name}: ${reason}`);
    if (section.status === 'failed') {
      console.log(`${section.name} failed: ${section.reason}`);
      process.exitCode ??= 1;
    }
  }
  console.log(`Page:    ${out}.html\nFigures: ${report === earlier ? earlierFile : file}`);
  if (!docs) return;
  await updateManual(RESULTS_PAGE, report, reported);
  console.log(`Manual:  ${RESULTS_PAGE}`);
}
