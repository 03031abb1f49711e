/** `npm run evaluate`: runs the evaluations, and writes their page and their JSON. */
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { must } from '@stormglass/core';
import { evaluations } from './all.ts';
import { reasonOf } from '../harness/context.ts';
import { updateManual, updateSections } from '../report/manual.ts';
import { parseOptions, usageOf, type Options } from './options.ts';
import { renderPage } from '../report/page.ts';
import { missingIn, readReport, type Report, type Section } from '../report/report.ts';
import { runParts } from '../report/run-parts.ts';

/** Saves the JSON after each evaluation. Returns `undefined` if none was finished. */
async function measure(
  { chosen, quick, out, from, resume }: Options,
  signal: AbortSignal,
): Promise<Report | undefined> {
  const file = `${out}.json`;
  const earlierFile = from ?? (resume && existsSync(file) ? file : undefined);
  const earlier = earlierFile === undefined ? undefined : await readReport(earlierFile);
  return runParts<Section>(
    {
      main: join(import.meta.dirname, 'evaluation-main.ts'),
      names: evaluations.map(({ name }) => name),
      chosen: missingIn(
        resume ? earlier : undefined,
        chosen.map(({ name }) => name),
      ),
      earlier,
      quick: earlier?.quick ?? quick,
      file,
      sectionOf: (failure) => {
        const { title } = must(
          evaluations.find(({ name }) => name === failure.name),
          'its evaluation',
        );
        return { ...failure, title, leftOut: [] };
      },
    },
    signal,
  );
}

function optionsOrExit(args: readonly string[]): Options {
  try {
    return parseOptions(args, process.env, evaluations);
  } catch (error) {
    console.error(`${reasonOf(error)}\n\n${usageOf(evaluations)}`);
    return process.exit(2);
  }
}

export async function evaluate(args: readonly string[], signal: AbortSignal): Promise<void> {
  const options = optionsOrExit(args);
  if (options.help) return console.log(usageOf(evaluations));
  const { chosen, out, from, docs } = options;
  await mkdir(dirname(out), { recursive: true });
  const report = await measure(options, signal);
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
  console.log(`Page:    ${out}.html\nFigures: ${chosen.length === 0 ? from : `${out}.json`}`);
  if (!docs) return;
  const manual = join(import.meta.dirname, '../../../docs/results/evaluation.md');
  // A failed evaluation keeps its older section, so that the others' results are not lost.
  const isPart =
    report.sections.filter(({ status }) => status === 'measured').length < evaluations.length;
  await (isPart ? updateSections(manual, report) : updateManual(manual, report, evaluations));
  console.log(`Manual:  ${manual}`);
}
