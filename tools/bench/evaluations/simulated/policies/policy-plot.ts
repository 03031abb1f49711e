/**
 * The runs of the policies as four plots over one time axis, in SVG.
 */
import { parse, View } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import { MINUTES, phases, type PolicyPoint, type PolicyRun } from './compare-policies.ts';
import { OBJECTIVE_MS } from './policies.ts';

const COLOURS = ['#0b6a80', '#b4480a', '#5b6472', '#98a2ad'];
/** So that the lines differ by more than their colour. */
const DASHES = [
  [1, 0],
  [8, 2],
  [4, 3],
  [1, 3],
];
const GREY = '#5f6c79';
const RED = '#b3261e';

const x = {
  field: 'minute',
  type: 'quantitative' as const,
  title: 'minutes',
  scale: { domain: [0, MINUTES] },
  axis: { grid: false },
};

type Layers = Extract<TopLevelSpec, { layer: unknown }>['layer'];

const phaseMarks: Layers = [
  { data: { values: phases }, mark: { type: 'rule', color: '#d3dae1' }, encoding: { x } },
  {
    data: { values: phases },
    mark: { type: 'text', align: 'left', dx: 2, y: -6, color: GREY, fontSize: 10 },
    encoding: { x, text: { field: 'name' } },
  },
];

const objectiveMarks: Layers = [
  {
    data: { values: [{}] },
    mark: { type: 'rule', color: RED },
    encoding: { y: { datum: OBJECTIVE_MS } },
  },
  {
    data: { values: [{}] },
    mark: { type: 'text', align: 'right', x: 'width', dy: -7, color: RED, text: 'objective' },
    encoding: { y: { datum: OBJECTIVE_MS } },
  },
];

export function plotPolicies(runs: readonly PolicyRun[]): Promise<string> {
  const domain = runs.map(({ policy }) => policy);
  const byPolicy = { field: 'policy', type: 'nominal', title: null } as const;
  const panel = (
    title: string,
    field: keyof PolicyPoint,
    scale: 'linear' | 'log',
    more: Layers = [],
  ) => {
    const lines: Layers[number] = {
      mark: { type: 'line', strokeWidth: 1.8 },
      encoding: {
        x,
        y: { field, type: 'quantitative', title: null, scale: { type: scale, nice: false } },
        color: { ...byPolicy, scale: { domain, range: COLOURS } },
        strokeDash: { ...byPolicy, scale: { domain, range: DASHES } },
      },
    };
    return { title, width: 760, height: 130, layer: [...phaseMarks, ...more, lines] };
  };
  // One point in fifteen seconds is all that can be seen.
  const values = runs.flatMap(({ policy, points }) =>
    points.filter((_, index) => index % 3 === 2).map((point) => ({ policy, ...point })),
  );
  const { spec } = compile({
    data: { values },
    background: 'white',
    padding: 12,
    config: {
      title: { anchor: 'start', frame: 'group', fontSize: 13 },
      legend: { orient: 'top', labelFontSize: 12, labelLimit: 0, symbolSize: 600 },
    },
    vconcat: [
      panel('p99 of calls, in ms', 'p99Ms', 'log', objectiveMarks),
      panel('Machines, ready and starting', 'machines', 'linear'),
      panel('Replicas beside the owners', 'replicas', 'linear'),
      panel('Machine hours so far', 'machineHours', 'linear'),
    ],
  });
  return new View(parse(spec), { renderer: 'none' }).toSVG();
}
