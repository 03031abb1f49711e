/** Puts a run's results into docs/evaluation.md, between its two marks. */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { drawPlot } from './draw-plot.ts';
import type { Evaluation } from '../harness/evaluation.ts';
import { circumstancesOf, type Report } from './report.ts';
import { listOf } from './wording.ts';

const RESULTS = /(?<=<!-- results[^\n]*-->\n).*(?=<!-- end of results -->)/su;
const IMAGES = 'images/evaluation';

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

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
  const page = await readFile(file, 'utf8');
  if (!RESULTS.test(page))
    throw new Error(`${file} lacks <!-- results --> or <!-- end of results -->.`);

  const images = new Map<string, string>();
  const blocks = [bullets(circumstancesOf(report).map(([label, text]) => `**${label}:** ${text}`))];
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
  await rm(join(folder, IMAGES), { recursive: true, force: true });
  await mkdir(join(folder, IMAGES), { recursive: true });
  for (const [path, svg] of images) await writeFile(join(folder, path), svg);
  await writeFile(
    file,
    page.replace(RESULTS, () => `\n${blocks.filter(Boolean).join('\n\n')}\n\n`),
  );
}
