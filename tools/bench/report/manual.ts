/** Puts a run's results into docs/results/evaluation.md. */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { drawPlot } from './draw-plot.ts';
import type { Evaluation } from '../harness/evaluation.ts';
import { bullets, metadataList, table, withBlock } from './markdown.ts';
import { metadataOf, type Report, type Section } from './report.ts';
import { firstCallsTables, warmUpsText } from './warm-ups.ts';
import { listOf, refusalsText } from './wording.ts';

/** The folder of the plots, from the page's own. */
const IMAGES = '../images/evaluation';

type Measured = Extract<Section, { status: 'measured' }>;
type Named = readonly Pick<Evaluation, 'name'>[];

/** Throws unless the report has a result for each of the `required` evaluations. */
function measuredOf(file: string, report: Report, required: Named): Measured[] {
  const measured = report.sections.filter((section) => section.status === 'measured');
  const missing = required
    .map(({ name }) => name)
    .filter((name) => !measured.some((one) => one.name === name));
  if (missing.length > 0)
    throw new Error(`${file} is unchanged: the run has no result for ${listOf(missing)}.`);
  return measured;
}

const imageOf = (name: string, index: number): string => `${name}-${index + 1}.svg`;

/** The paragraph that says what a section's figures mean. A person writes it, so it stays. */
const conclusionIn = (page: string, title: string): string =>
  /^\*\*Result\.\*\*.*(?:\n.+)*/u.exec(page.split(`\n## ${title}\n\n`)[1] ?? '')?.[0] ?? '';

function textOf(section: Measured, page: string, note = ''): string {
  const { name, title, result, published, leftOut, refusals, warmUps } = section;
  return [
    `## ${title}`,
    conclusionIn(page, title),
    `\`npm run evaluate -- ${name}\`. ${result.workload}`,
    note,
    ...(result.tables ?? []).map(({ head, rows }) => table(head, rows)),
    result.caveat ?? '',
    ...result.plots.map((plot, index) => `![${plot.title}](${IMAGES}/${imageOf(name, index)})`),
    ...firstCallsTables(warmUps).map(({ head, rows }) => table(head, rows)),
    bullets([
      ...result.differences,
      ...warmUpsText(warmUps),
      ...refusalsText(refusals),
      ...leftOut.map((one) => `${one.name} is left out: ${one.reason}`),
    ]),
    published ? `**Published.** ${published.text} Source: ${published.source}.` : '',
    published?.table ? table(published.table.head, published.table.rows) : '',
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Writes the page with the sections' plots, and removes the images that it does not show. */
async function save(file: string, page: string, sections: readonly Measured[]): Promise<void> {
  const folder = join(dirname(file), IMAGES);
  const images = new Map<string, string>();
  for (const { name, result } of sections) {
    for (const [index, plot] of result.plots.entries())
      images.set(imageOf(name, index), await drawPlot(plot, 'wide'));
  }
  await mkdir(folder, { recursive: true });
  for (const image of await readdir(folder))
    if (!page.includes(`${IMAGES}/${image}`)) await rm(join(folder, image));
  for (const [image, svg] of images) await writeFile(join(folder, image), svg);
  await writeFile(file, page);
}

/** Replaces all results. Changes nothing unless each of the `required` evaluations has one. */
export async function updateManual(file: string, report: Report, required: Named): Promise<void> {
  const measured = measuredOf(file, report, required);
  const page = await readFile(file, 'utf8');
  const blocks = [metadataList(report), ...measured.map((section) => textOf(section, page))];
  await save(file, withBlock(page, 'results', blocks), measured);
}

/** Replaces only the sections that have a result. Each names its run, since the page's head names another. */
export async function updateSections(file: string, report: Report): Promise<void> {
  const measured = measuredOf(file, report, []);
  const { Machine, Versions, Run } = Object.fromEntries(metadataOf(report));
  const note = `*Measured again in a later run: ${Run} ${Machine}. ${Versions}.*`;
  const page = await readFile(file, 'utf8');
  const parts = page.split(/^(?=## |<!-- end of results)/mu);
  for (const section of measured) {
    const at = parts.findIndex((part) => part.startsWith(`## ${section.title}\n`));
    const end = parts.findIndex((part) => part.startsWith('<!-- end of results'));
    if (end === -1) throw new Error(`${file} is unchanged: it lacks <!-- end of results -->.`);
    // A new evaluation has no section yet.
    parts.splice(at === -1 ? end : at, at === -1 ? 0 : 1, `${textOf(section, page, note)}\n\n`);
  }
  await save(file, parts.join(''), measured);
}
