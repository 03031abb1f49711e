/** Puts a run's results into docs/results/evaluation.md. The text outside the marks is written by hand. */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Benchmark } from '../harness/benchmark.ts';
import { drawPlot } from './draw-plot.ts';
import { bullets, table, withBlock } from './markdown.ts';
import { conditionsOf, metadataOf, missingIn, type Report, type Section } from './report.ts';
import { firstCallsTables, warmUpsText } from './warm-ups.ts';
import { refusalsText } from './wording.ts';

export const RESULTS_PAGE = join(import.meta.dirname, '../../../docs/results/evaluation.md');

/** The folder of the plots, from the page's own. */
const IMAGES = '../images/evaluation';

type Measured = Extract<Section, { status: 'measured' }>;

const imageOf = (name: string, index: number): string => `${name}-${index + 1}.svg`;

function paragraphsOf(section: Measured, conditions: string | undefined): string[] {
  const { name, level, result, published, leftOut, refusals, warmUps } = section;
  const { workload = '', tables = [], caveat = '', plots = [], differences = [] } = result;
  return [
    `\`npm run evaluate -- ${name}\`, at \`${level}\` unless a row names a level. ${workload}`.trim(),
    conditions === undefined ? '' : `*${conditions}*`,
    ...tables.map(({ head, rows }) => table(head, rows)),
    caveat,
    ...plots.map((plot, index) => `![${plot.title}](${IMAGES}/${imageOf(name, index)})`),
    ...firstCallsTables(warmUps).map(({ head, rows }) => table(head, rows)),
    bullets([
      ...differences,
      ...warmUpsText(warmUps),
      ...refusalsText(refusals),
      ...leftOut.map((one) => `${one.name} is left out: ${one.reason}`),
    ]),
    published ? `**Published.** ${published.text} Source: ${published.source}.` : '',
    published?.table ? table(published.table.head, published.table.rows) : '',
  ];
}

/**
 * Replaces the sections that have a result, with their plots. Only a run with a result for `all` replaces the
 * machine and the versions at the top of the page. After any other run, each new section names its own.
 */
export async function updateManual(
  file: string,
  report: Report,
  all: readonly Pick<Benchmark, 'name'>[],
): Promise<void> {
  const isWhole = missingIn(report, all).length === 0;
  const head = bullets(metadataOf(report).map(([label, text]) => `**${label}:** ${text}`));
  let page = await readFile(file, 'utf8');
  if (isWhole) page = withBlock(page, 'run', [head]);
  const images = new Map<string, string>();
  for (const section of report.sections.filter((one) => one.status === 'measured')) {
    const conditions = section.conditions ?? (isWhole ? undefined : conditionsOf(report));
    page = withBlock(page, section.name, paragraphsOf(section, conditions));
    for (const [index, plot] of (section.result.plots ?? []).entries())
      images.set(imageOf(section.name, index), await drawPlot(plot, 'wide'));
  }
  const folder = join(dirname(file), IMAGES);
  await mkdir(folder, { recursive: true });
  for (const image of await readdir(folder))
    if (!page.includes(`${IMAGES}/${image}`)) await rm(join(folder, image));
  for (const [image, svg] of images) await writeFile(join(folder, image), svg);
  await writeFile(file, page);
}
