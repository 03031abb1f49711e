/** Puts a run's results into docs/evaluation.md, and its headlines into the README. */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { drawPlot } from './draw-plot.ts';
import type { Evaluation } from '../harness/evaluation.ts';
import { bullets, circumstancesList, withBlock } from './markdown.ts';
import type { Report } from './report.ts';
import { listOf } from './wording.ts';

const IMAGES = 'images/evaluation';

/**
 * Changes nothing unless the report has a result for each of the `required` evaluations.
 */
export async function updateManual(
  file: string,
  report: Report,
  required: readonly Pick<Evaluation, 'name'>[],
): Promise<void> {
  const folder = dirname(file);
  const measured = report.sections.filter((section) => section.status === 'measured');
  const missing = required
    .map(({ name }) => name)
    .filter((name) => !measured.some((one) => one.name === name));
  if (missing.length > 0)
    throw new Error(`${file} is unchanged: the run has no result for ${listOf(missing)}.`);

  const images = new Map<string, string>();
  const blocks = [circumstancesList(report)];
  for (const { name, title, result, published, leftOut } of measured) {
    blocks.push(
      `## ${title}`,
      `\`npm run evaluate -- ${name}\`. ${result.workload}`,
      `**Result.** ${result.finding}`,
    );
    for (const [index, plot] of result.plots.entries()) {
      const path = `${IMAGES}/${name}-${index + 1}.svg`;
      images.set(path, await drawPlot(plot, 'wide'));
      blocks.push(`![${plot.title}](${path})`);
    }
    blocks.push(
      bullets([
        ...result.differences,
        ...leftOut.map((one) => `${one.name} is left out: ${one.reason}`),
      ]),
      published ? `**Published.** ${published.text} Source: ${published.source}.` : '',
    );
  }
  const page = withBlock(await readFile(file, 'utf8'), 'results', blocks);
  await rm(join(folder, IMAGES), { recursive: true, force: true });
  await mkdir(join(folder, IMAGES), { recursive: true });
  for (const [path, svg] of images) await writeFile(join(folder, path), svg);
  await writeFile(file, page);
}

export async function updateReadme(file: string, { machine, sections }: Report): Promise<void> {
  const headlines = sections.flatMap((section) =>
    section.status === 'measured' ? (section.result.headline ?? []) : [],
  );
  const blocks = [
    `On ${machine.cores} cores, which hold both the clients and the servers:`,
    bullets(headlines),
  ];
  await writeFile(file, withBlock(await readFile(file, 'utf8'), 'figures', blocks));
}
