/** The Vega-Lite specification of each kind of plot. */
import type { TopLevelSpec } from 'vega-lite';
import {
  isStormglass,
  P99_SAMPLES_MIN,
  type Axis,
  type BarsPlot,
  type CountsPlot,
  type LinesPlot,
  type Plot,
} from '../harness/plot.ts';
import { colours, ownColours, rivalColours } from './palette.ts';
import { figure } from './wording.ts';

export type Layout = 'wide' | 'narrow';
type Layered = Extract<TopLevelSpec, { layer: unknown }>;

const WIDTH = { wide: 700, narrow: 320 };
const GAP = 36;
const ROW_HEIGHT = 36;
/** The room for the figures at the right of the bars. */
const FIGURES_WIDTH = 96;
/** The mean width of a character, as a share of the font size. */
export const CHARACTER_WIDTH = 0.54;
/** So that lines differ by more than their colour. */
const DASHES = [
  [1, 0],
  [7, 3],
  [2, 2],
  [9, 3, 2, 3],
  [4, 5],
];

/** Breaks a text into lines, which Vega does not do. */
function wrap(text: string, width: number, fontSize: number): string[] {
  const length = Math.floor(width / fontSize / CHARACTER_WIDTH);
  return text.match(new RegExp(`\\S.{0,${length - 1}}(?=\\s|$)|\\S+`, 'gu')) ?? [];
}

interface Row {
  readonly name: string;
  readonly group?: string;
  readonly value: number;
  readonly p99?: number;
  readonly label: string;
}

function rowsOf(plot: BarsPlot | CountsPlot): Row[] {
  if (plot.kind === 'counts')
    return plot.counts.map((row) => ({ ...row, value: row.count, label: figure(row.count) }));
  return plot.bars.map((bar) => {
    const { median, p99, samples = P99_SAMPLES_MIN } = bar;
    const tail =
      p99 === undefined ? '' : ` / ${figure(p99)}${samples < P99_SAMPLES_MIN ? '*' : ''}`;
    return { ...bar, value: median, label: figure(median) + tail };
  });
}

/** Each name stands above its bar, so that long names fit a phone. */
function panelOf(
  rows: readonly Row[],
  title: string | undefined,
  width: number,
  isLog: boolean,
): Layered {
  const longest = Math.max(...rows.map(({ value, p99 }) => p99 ?? value)) || 1;
  // A logarithmic axis has no zero, so its bars start at the power of ten below the shortest.
  const shortest = Math.min(...rows.map(({ value }) => value));
  const origin = isLog ? 10 ** (Math.ceil(Math.log10(shortest)) - 1) : 0;
  const x = (field: keyof Row) => ({
    field,
    type: 'quantitative' as const,
    scale: {
      ...(isLog && { type: 'log' as const }),
      domain: [origin, longest],
      range: [0, width - FIGURES_WIDTH],
      nice: false,
    },
    axis: { title: null, grid: false, tickCount: Math.round(width / 100), format: ',~r' },
  });
  const values = rows.map((row, index) => ({
    ...row,
    index,
    colour: (isStormglass(row.name) ? colours.own : colours.bar).light,
  }));
  const whisker = { color: colours.muted.light, yOffset: 7 };
  const whiskers: Layered['layer'] = [
    { mark: { type: 'rule', ...whisker }, encoding: { x: x('value'), x2: { field: 'p99' } } },
    { mark: { type: 'tick', ...whisker, size: 8, opacity: 1 }, encoding: { x: x('p99') } },
  ];
  return {
    ...(title !== undefined && {
      title: { text: wrap(title, width, 13), fontSize: 13, offset: 4 },
    }),
    width,
    height: rows.length * ROW_HEIGHT,
    data: { values },
    encoding: { y: { field: 'index', type: 'ordinal', axis: null } },
    layer: [
      {
        mark: { type: 'bar', height: 12, yOffset: 7 },
        encoding: {
          x: x('value'),
          ...(isLog && { x2: { datum: origin } }),
          color: { field: 'colour', type: 'nominal', scale: null },
        },
      },
      { transform: [{ filter: 'isValid(datum.p99)' }], layer: whiskers },
      {
        mark: { type: 'text', align: 'left', x: 0, dy: -8 },
        encoding: { text: { field: 'name' } },
      },
      {
        mark: { type: 'text', align: 'right', x: width, dy: 8 },
        encoding: { text: { field: 'label' } },
      },
    ],
  };
}

const titleOf = (text: string, subtitle: string, layout: Layout) => ({
  // Bold letters of 15 px are as wide as plain ones of 17.
  text: wrap(text, WIDTH[layout], 17),
  subtitle: wrap(subtitle, WIDTH[layout], 12),
});

function barsSpec(plot: BarsPlot | CountsPlot, layout: Layout): TopLevelSpec {
  const rows = rowsOf(plot);
  const groups = [...Map.groupBy(rows, ({ group }) => group)];
  const columns = layout === 'wide' && groups.length > 1 ? 2 : 1;
  const width = (WIDTH[layout] - GAP * (columns - 1)) / columns;
  const isLog = plot.kind === 'bars' && plot.scale === 'log';
  const measures = rows.some(({ p99 }) => p99 !== undefined)
    ? 'Median (bar) / p99 (line)'
    : 'Median';
  const notes = [
    plot.kind === 'counts' ? plot.unit : `${measures}, in ${plot.unit}`,
    ...(isLog ? ['Logarithmic scale'] : []),
    ...(groups.length > 1 ? ['Each panel has its own scale'] : []),
    ...(rows.some(({ label }) => label.endsWith('*'))
      ? [`*The slowest of under ${P99_SAMPLES_MIN} calls`]
      : []),
  ];
  return {
    title: titleOf(plot.title, notes.join('. '), layout),
    columns,
    spacing: { row: 20, column: GAP },
    concat: groups.map(([group, some]) => panelOf(some, group, width, isLog)),
  };
}

const positionOf = (field: 'x' | 'y', { scale = 'linear' }: Axis) => ({
  field,
  type: 'quantitative' as const,
  scale: {
    type: scale,
    ...(field === 'x' && { nice: false, ...(scale === 'linear' && { zero: false }) }),
  },
});

function annotationsOf({ events = [], threshold }: LinesPlot, middle: number): Layered['layer'] {
  const once = { data: { values: [{}] } };
  const color = colours.muted.light;
  // Each label has its own row above the plot, so that events close in time stay readable.
  const layers = events.flatMap(({ x, label }, index): Layered['layer'] => {
    const y = -14 * (events.length - index);
    const side =
      x > middle ? ({ align: 'right', dx: -4 } as const) : ({ align: 'left', dx: 4 } as const);
    const encoding = { x: { datum: x } };
    return [
      { ...once, encoding, mark: { type: 'rule', color, opacity: 0.4, y, y2: 'height' } },
      { ...once, encoding, mark: { type: 'text', color, text: label, y, dy: 5, ...side } },
    ];
  });
  if (threshold === undefined) return layers;
  const limit = { ...once, encoding: { y: { datum: threshold.y } } };
  const alert = { color: colours.alert.light };
  return [
    ...layers,
    { ...limit, mark: { type: 'rule', ...alert } },
    {
      ...limit,
      mark: { type: 'text', ...alert, text: threshold.label, align: 'right', x: 'width', dy: -8 },
    },
  ];
}

function linesSpec(plot: LinesPlot, layout: Layout): TopLevelSpec {
  const domain = plot.lines.map(({ name }) => name);
  const isLog = plot.y.scale === 'log';
  const range = domain.map((name) => {
    const palette = isStormglass(name) ? ownColours : rivalColours;
    const place = domain
      .filter((other) => isStormglass(other) === isStormglass(name))
      .indexOf(name);
    return (palette[place % palette.length] ?? colours.own).light;
  });
  const values = plot.lines
    .flatMap(({ name, points }, index) =>
      points.map((point) => ({ name, colour: range[index], ...point })),
    )
    .filter(({ y }) => !isLog || y > 0);
  const xs = [...new Set(values.map(({ x }) => x))];
  const measure = plot.y.title + (isLog ? ', logarithmic scale' : '');
  const [least, most] = [Math.min(...xs), Math.max(...xs)];
  const middle = plot.x.scale === 'log' ? Math.sqrt(least * most) : most / 2;
  const isSparse = xs.length <= 8;
  const byName = { field: 'name', type: 'nominal', title: null } as const;
  const position = {
    x: {
      ...positionOf('x', plot.x),
      axis: { title: plot.x.title, grid: false, format: ',~r', ...(isSparse && { values: xs }) },
    },
    y: {
      ...positionOf('y', plot.y),
      axis: { title: null, tickCount: 4, format: ',~r', minExtent: 36 },
    },
  };
  const lines: Layered['layer'][number] = {
    mark: { type: 'line', strokeWidth: 2, strokeJoin: 'round' },
    encoding: {
      ...position,
      stroke: { ...byName, scale: { domain, range } },
      strokeDash: { ...byName, scale: { domain, range: DASHES } },
    },
  };
  const dots: Layered['layer'][number] = {
    mark: { type: 'circle', opacity: 1 },
    encoding: { ...position, fill: { field: 'colour', type: 'nominal', scale: null } },
  };
  return {
    title: titleOf(plot.title, [measure, ...(plot.note ? [plot.note] : [])].join('. '), layout),
    width: WIDTH[layout] + 20,
    autosize: { type: 'fit-x', contains: 'padding' },
    height: domain.length > 3 ? 230 : 150,
    data: { values },
    layer: [...annotationsOf(plot, middle), lines, ...(isSparse ? [dots] : [])],
  };
}

export function specOf(plot: Plot, layout: Layout): TopLevelSpec {
  const [text, muted, grid] = [colours.text.light, colours.muted.light, colours.grid.light];
  return {
    ...(plot.kind === 'lines' ? linesSpec(plot, layout) : barsSpec(plot, layout)),
    background: colours.page.light,
    padding: 10,
    config: {
      font: 'Helvetica, Arial, sans-serif',
      aria: false,
      view: { stroke: null },
      text: { color: text, fontSize: 12 },
      title: {
        anchor: 'start',
        color: text,
        fontSize: 15,
        offset: 14,
        subtitleColor: muted,
        subtitlePadding: 6,
      },
      axis: {
        labelColor: muted,
        labelFontSize: 11,
        labelSeparation: 6,
        titleColor: muted,
        titleFontSize: 12,
        titleFontWeight: 'normal',
        gridColor: grid,
        domainColor: grid,
        tickColor: grid,
      },
      legend: {
        orient: 'bottom',
        columns: layout === 'wide' ? 3 : 1,
        offset: 8,
        labelColor: text,
        labelFontSize: 12,
        labelLimit: 0,
        symbolSize: 500,
        symbolStrokeWidth: 2,
        rowPadding: -4,
      },
    },
  };
}

/** The plot's figures in words, for a reader who cannot see it. */
export function describePlot(plot: Plot): string {
  if (plot.kind !== 'lines') {
    const rows = rowsOf(plot).map(
      ({ name, group, label }) => `${name}${group ? ` (${group})` : ''} ${label}`,
    );
    return `${plot.title}; ${plot.unit}: ${rows.join('; ')}`;
  }
  const ranges = plot.lines.map(({ name, points }) => {
    const ys = points.map(({ y }) => y);
    return `${name} ${figure(Math.min(...ys))} to ${figure(Math.max(...ys))}`;
  });
  return `${plot.title}; ${plot.y.title}: ${ranges.join('; ')}`;
}
