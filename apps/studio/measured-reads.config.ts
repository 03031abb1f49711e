// Gives the lessons the evaluation's measured times for dependent reads, so that nobody types them in twice.
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const NAME = 'virtual:measured-reads';
const PAGE = new URL('../../docs/results/evaluation.md', import.meta.url);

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
    cores: /^- \*\*Machine:\*\*.* (\d+) cores/mu.exec(page)?.[1],
    reads: rowOf('Median ms, by the reads of a call'),
    farMs: far && Number(far),
    far: rowOf('Fastify with a delayed Redis'),
    nearMs: near && Number(near),
    near: rowOf('Fastify with Redis'),
    warm: rowOf('Stormglass'),
  };
  return Object.values(figures).includes(undefined) ? null : figures;
}

export const measuredReads: Plugin = {
  name: 'measured-reads',
  resolveId: (id) => (id === NAME ? `\0${NAME}` : undefined),
  load: (id) =>
    id === `\0${NAME}`
      ? `export const measured = ${JSON.stringify(measuredIn(readFileSync(PAGE, 'utf8')))};`
      : undefined,
};
