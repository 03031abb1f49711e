// Gives the lessons the evaluation's figures, so that nobody types them in twice.
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const NAME = 'virtual:measured-reads';
const PAGE = new URL('../../docs/results/evaluation.md', import.meta.url);

const coresIn = (page: string) => /^- \*\*Machine:\*\*.* (\d+) cores/mu.exec(page)?.[1];

/** `null` if the page has no such evaluation. A lesson then shows only its model. */
function measuredIn(page: string) {
  const section = /^## Reads that depend on each other$(.*?)^## /msu.exec(page)?.[1] ?? '';
  const rowOf = (name: string) =>
    section
      .split('\n')
      .find((line) => line.startsWith(`| ${name} |`))
      ?.split('|')
      .slice(2, -1)
      .map(Number);
  const [, far, near] =
    /median of ([\d.]+) ms through the relay, and ([\d.]+) ms without/u.exec(section) ?? [];
  const figures = {
    cores: coresIn(page),
    reads: rowOf('Median ms, by the reads of a call'),
    farMs: far && Number(far),
    far: rowOf('Fastify with a delayed Redis'),
    nearMs: near && Number(near),
    near: rowOf('Fastify with Redis'),
    warm: rowOf('Stormglass'),
  };
  return Object.values(figures).includes(undefined) ? null : figures;
}

/** `null` if the page lacks one of the two tables, or the source. The picture then says so. */
function compositionIn(page: string) {
  const section = /^## Function composition$(.*?)^## /msu.exec(page)?.[1] ?? '';
  const tableOf = (head: string) =>
    section
      .split('\n\n')
      .find((block) => block.startsWith(`| ${head} | Median ms | p99 ms |`))
      ?.split('\n')
      .slice(2)
      .map((line) => {
        const [, name, ...cells] = line.split('|').map((cell) => cell.trim());
        const [medianMs, p99Ms] = cells.map((cell) => Number(cell.replaceAll(',', '')));
        return { name, medianMs, ...(Number.isFinite(p99Ms) && { p99Ms }) };
      });
  const [, authors, venue, precision] =
    /Source: (.+?), ".+?", (.+?); digitised \((.+?)\)/u.exec(section) ?? [];
  const figures = {
    cores: coresIn(page),
    measured: tableOf('Nothing synced to disk'),
    published: tableOf('Published'),
    source: authors && `${authors}, ${venue}. Digitised, ${precision}`,
  };
  return Object.values(figures).includes(undefined) ? null : figures;
}

/** The exports of the virtual module. */
function evaluationFigures() {
  const page = readFileSync(PAGE, 'utf8');
  return { measured: measuredIn(page), composition: compositionIn(page) };
}

export const measuredReads: Plugin = {
  name: 'measured-reads',
  resolveId: (id) => (id === NAME ? `\0${NAME}` : undefined),
  load: (id) =>
    id === `\0${NAME}`
      ? Object.entries(evaluationFigures())
          .map(([name, figures]) => `export const ${name} = ${JSON.stringify(figures)};`)
          .join('\n')
      : undefined,
};
