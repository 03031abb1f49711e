/** `evaluation.html`: one file, without scripts, that loads nothing. */
import { drawPlot } from './draw-plot.ts';
import type { Table } from '../harness/benchmark.ts';
import type { Plot } from '../harness/plot.ts';
import { colours } from './palette.ts';
import { describePlot, type Layout } from './plot-spec.ts';
import { metadataOf, type Report, type Section } from './report.ts';
import { firstCallsTables, warmUpsText } from './warm-ups.ts';
import { refusalsText } from './wording.ts';

const variables = (scheme: 'light' | 'dark'): string =>
  Object.entries(colours)
    .map(([name, colour]) => `--${name}: ${colour[scheme]};`)
    .join(' ');

const style = `
:root { color-scheme: light dark; ${variables('light')} }
@media (prefers-color-scheme: dark) { :root { ${variables('dark')} } }
body { max-width: 1140px; margin: 0 auto; padding: 24px 16px 64px; overflow-wrap: anywhere;
  background: var(--page); color: var(--text); font: 15px/1.55 system-ui, sans-serif }
h1 { line-height: 1.2 } h2 { margin: 0 } h3 { margin: 16px 0 4px; font-size: 15px }
p, ul { max-width: 56em; margin: 6px 0 } ul { padding-left: 20px } a { color: var(--own) }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 2px 16px } dd { margin: 0 }
dt, .note { color: var(--muted) } .note { font-size: 14px }
nav { display: flex; flex-wrap: wrap; gap: 6px 20px }
section { margin-top: 36px; padding-top: 28px; border-top: 1px solid var(--grid) }
.problem { margin: 14px 0; padding-left: 14px; border-left: 3px solid var(--alert) }
.table { margin: 14px 0; overflow-x: auto; overflow-wrap: normal } table { border-collapse: collapse }
th, td { padding: 3px 16px 3px 0; border-bottom: 1px solid var(--grid); text-align: left }
.columns { display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px 36px; align-items: start }
aside { padding: 0 16px 10px; border: 1px solid var(--grid); border-radius: 8px }
.plot { margin: 0 -10px 8px } svg { display: block; max-width: 100%; height: auto }
@media (min-width: 1080px) { .columns { grid-template-columns: minmax(0, 1fr) 360px } }
@media (min-width: 660px) { .wide + .narrow { display: none } }
@media not (min-width: 660px) { .wide { display: none } }`;

const escaped = (text: string): string =>
  text.replaceAll(/[&<>"]/gu, (character) => `&#${character.codePointAt(0)};`);

async function figureOf(plot: Plot, layouts: readonly Layout[]): Promise<string> {
  const drawings = await Promise.all(
    layouts.map(async (layout) => `<div class="${layout}">${await drawPlot(plot, layout)}</div>`),
  );
  return `<div class="plot" role="img" aria-label="${escaped(describePlot(plot))}">${drawings.join('')}</div>`;
}

function tableOf({ head, rows }: Table): string {
  const rowOf = (tag: 'th' | 'td', cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escaped(cell)}</${tag}>`).join('')}</tr>`;
  const body = rows.map((row) => rowOf('td', row)).join('');
  return `<div class="table"><table>${rowOf('th', head)}${body}</table></div>`;
}

const problem = (heading: string, reason: string): string =>
  `<p class="problem"><strong>${escaped(heading)}:</strong> ${escaped(reason)}</p>`;

async function asideOf({ title, published }: Section): Promise<string> {
  if (published === undefined) return '';
  const { text, source, plot } = published;
  return `<aside aria-label="Published: ${escaped(title)}"><h3>Published</h3><p>${escaped(text)}</p>
${plot ? await figureOf(plot, ['narrow']) : ''}<p class="note">Source: ${escaped(source)}.</p></aside>`;
}

async function bodyOf(section: Section): Promise<string> {
  const leftOut = section.leftOut
    .map(({ name, reason }) => problem(`${name} is left out`, reason))
    .join('');
  if (section.status === 'failed')
    return problem('This benchmark failed', section.reason) + leftOut;
  const { workload = '', tables = [], caveat, plots = [], differences = [] } = section.result;
  const figures = await Promise.all(plots.map((plot) => figureOf(plot, ['wide', 'narrow'])));
  const items = [...differences, ...warmUpsText(section.warmUps), ...refusalsText(section.refusals)]
    .map((difference) => `<li>${escaped(difference)}</li>`)
    .join('');
  return `
<p>At ${section.level} unless a row names a level. ${escaped(workload)} ${escaped(section.conditions ?? '')}</p>
${leftOut}${tables.map(tableOf).join('')}
${caveat === undefined ? '' : `<p class="note">${escaped(caveat)}</p>`}
<div class="columns">
<div>${figures.join('')}${firstCallsTables(section.warmUps).map(tableOf).join('')}
${items && `<h3>What differs</h3><ul class="note">${items}</ul>`}</div>
${await asideOf(section)}
</div>`;
}

export async function renderPage(report: Report): Promise<string> {
  const sections = await Promise.all(
    report.sections.map(
      async (section) =>
        `<section id="${escaped(section.name)}"><h2>${escaped(section.title)}</h2>${await bodyOf(section)}</section>`,
    ),
  );
  const metadata = metadataOf(report).map(
    ([label, text]) => `<dt>${label}</dt><dd>${escaped(text)}</dd>`,
  );
  const links = report.sections.map(
    ({ name, title }) => `<a href="#${escaped(name)}">${escaped(title)}</a>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Stormglass: evaluation</title>
<style>${style}</style>
<main>
<h1>Stormglass: evaluation</h1>
<p>Benchmarks of Stormglass and of other systems, among them the evaluations of Cloudburst and Anna.
Clients and servers share one machine. Contestants take turns after a warm-up,
and their answers are checked. The published figures come from far larger machines and clusters, so compare
only their ratios with these.</p>
<dl>${metadata.join('')}</dl>
<nav>${links.join('')}</nav>
${sections.join('\n')}
</main>
</html>
`;
}
