/** Draws a plot as an SVG that follows the reader's light or dark scheme. */
import * as vega from 'vega';
import { compile } from 'vega-lite';
import type { Plot } from '../harness/plot.ts';
import { colours, ownColours, rivalColours } from './palette.ts';
import { CHARACTER_WIDTH, specOf, type Layout } from './plot-spec.ts';

// Without a canvas Vega guesses texts half as wide again as they are, and pads the plot for them.
Object.assign(Reflect.get(vega, 'textMetrics'), {
  width: ({ fontSize = 11 }, text: unknown) => String(text).length * fontSize * CHARACTER_WIDTH,
});

const darkRules = [...new Set([...Object.values(colours), ...ownColours, ...rivalColours])].map(
  ({ light, dark }) => `[fill="${light}"]{fill:${dark}}[stroke="${light}"]{stroke:${dark}}`,
);
const style = `<style>@media (prefers-color-scheme:dark){${darkRules.join('')}}</style>`;

export async function drawPlot(plot: Plot, layout: Layout): Promise<string> {
  const { spec } = compile(specOf(plot, layout));
  const svg = await new vega.View(vega.parse(spec), { renderer: 'none' }).toSVG();
  return svg.replace(/<\/svg>$/u, `${style}</svg>\n`);
}
