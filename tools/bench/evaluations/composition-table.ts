/**
 * `npm run bench -- composition`: the evaluation of f(g(x)) as a table. Draws `composition.svg`; with
 * `--no-chart` it only prints.
 */
import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { Context } from '../harness/context.ts';
import type { BarsPlot } from '../harness/plot.ts';
import { measureCompositions } from './composition.ts';
import { reportLatency } from '../harness/one-client.ts';
import { table } from '../report/markdown.ts';
import { firstCallsTables } from '../report/warm-ups.ts';

async function measure(): Promise<BarsPlot> {
  const context = new Context(false, console.log);
  try {
    const plot = await measureCompositions(context);
    for (const { head, rows } of firstCallsTables(context.warmUps))
      console.log(`${table(head, rows)}\n`);
    return plot;
  } finally {
    await context.end();
  }
}

export async function compareCompositions(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options: { 'no-chart': { type: 'boolean' } } });
  const plot = await measure();
  reportLatency(
    plot.bars.map(({ name, samples = 0, median, p99 = median }) => ({
      name,
      calls: samples,
      medianUs: median * 1_000,
      p99Us: p99 * 1_000,
    })),
  );
  if (values['no-chart'] === true) return;
  // Vega takes a second to load, which the other benches need not wait.
  const { drawPlot } = await import('../report/draw-plot.ts');
  const file = resolve('composition.svg');
  await writeFile(file, await drawPlot(plot, 'wide'));
  console.log(`Drawn: ${file}`);
}
