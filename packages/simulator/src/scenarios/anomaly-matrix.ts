/**
 * Builds docs/reference/levels.md by playing every anomaly schedule at every level.
 */
import { assert, allLevels, type ConsistencyLevel } from '@stormglass/core';
import { anomalies } from './anomalies.ts';
import type { Anomaly, Verdict } from './anomaly.ts';
import { playSchedule } from './play-schedule.ts';

export interface AnomalyRow {
  readonly anomaly: Anomaly;
  readonly verdicts: ReadonlyMap<ConsistencyLevel, Verdict>;
}

/** The order of steps is fixed, so all seeds must give the same verdict. */
const SEEDS = ['1', '2', '3'];

/** The levels of `Anomaly.modelled`, in order. */
const modelledLevels: readonly ConsistencyLevel[] = [
  'lww',
  'repeatable-read',
  'causal',
  'causal-cut',
];

export async function playAnomaly(anomaly: Anomaly): Promise<AnomalyRow> {
  const verdicts = new Map<ConsistencyLevel, Verdict>();
  for (const level of allLevels) verdicts.set(level, await verdictAt(anomaly, level));
  return { anomaly, verdicts };
}

async function verdictAt(anomaly: Anomaly, level: ConsistencyLevel): Promise<Verdict> {
  const { schedule, clocks, number } = anomaly;
  const found = new Set<Verdict>();
  for (const seed of SEEDS) {
    found.add(anomaly.verdict(await playSchedule(schedule, { level, clocks, seed })));
  }
  const [verdict] = found;
  assert(
    found.size === 1 && verdict !== undefined,
    `${number} at ${level} came out differently: ${[...found].join(', ')}`,
  );
  return verdict;
}

/** The model's verdicts that ours differ from, as `level: modelled`. */
export function differences({ anomaly, verdicts }: AnomalyRow): readonly string[] {
  return modelledLevels.flatMap((level, index) => {
    const modelled = anomaly.modelled[index] ?? 'none';
    if (modelled === verdicts.get(level)) return [];
    return [`${level}: ${modelled === 'none' ? 'no result' : modelled}`];
  });
}

export async function anomalyMatrix(): Promise<string> {
  const rows: AnomalyRow[] = [];
  for (const anomaly of anomalies) rows.push(await playAnomaly(anomaly));
  const table = [
    ['', 'Anomaly', ...allLevels],
    ['---', '---', ...allLevels.map(() => '---')],
    ...rows.map(({ anomaly, verdicts }) => [anomaly.number, anomaly.name, ...verdicts.values()]),
  ].map((cells) => `| ${cells.join(' | ')} |`);
  const different = rows.filter((row) => differences(row).length > 0);
  return [HEAD, ...table, BETWEEN, ...different.map(sayDifference), ''].join('\n');
}

const sayDifference = (row: AnomalyRow): string =>
  `- **${row.anomaly.number}** (in the model, ${differences(row).join(', ')}). ${row.anomaly.differs ?? ''}`;

const HEAD = `## Which anomaly occurs at which level

Use this table to choose a consistency level: find the anomaly that your application cannot accept,
and take a level whose column prevents it. f and g are consecutive functions of one run.

\`npm run matrix\` writes this section, by playing the schedules of
\`packages/simulator/src/scenarios/anomalies.ts\` on the simulated cluster at every level.

**x**: the anomaly occurs. **ok**: it does not. **ok (restart)**: it does not, because the DAG was run
again. **both kept**: nothing is lost, the values stand side by side. **UNAV**: the read is refused.

Each row judges one schedule. Another order of events, or another placement, may still show the anomaly
at a level that is ok here. For example, multi-key-causal prevents S4a, S5, S6 and S13 only because both
reads are on one worker. And if the commit falls between the two reads of S6b, only causal-cut and
serializable prevent the fractured read. To try all orders of your own DAG, use *Try to break it* in the Lab.
`;

const BETWEEN = `
### Where Stormglass differs from a model of Cloudburst

The verdicts in brackets come from this project's own model of Cloudburst's protocols, for four of the
levels. They are in no paper, and were not measured on Cloudburst. \`npm run matrix\` does not
recompute them. "Here" is Stormglass.
`;
