/**
 * A session of the Lab's engine as a walk of a search, judged by the experiment's rule.
 */
import {
  type Experiment,
  formatMove,
  type Grain,
  type LabChoice,
  type Verdict,
} from '@stormglass/contract/lab';
import { openSession } from '../lab/play-experiment.ts';
import { judge, type RuleCode, ruleOf } from '../rules/judge.ts';
import { PlayedWay } from '../rules/played-way.ts';
import type { Walk } from './way-search.ts';
import type { Choice } from './way-tree.ts';

const WAY_STEPS_MAX = 1_000;

export interface WayOutcome {
  readonly verdict: Verdict;
  readonly brokenStep: number | undefined;
  readonly isRetried: boolean;
  readonly unfinishedReason: string | undefined;
}

const toChoice = ({ line, move }: LabChoice): Choice => ({
  line,
  actor: move.kind === 'node' ? `${move.run}.${move.node}` : line,
});

/** Among equally small ways, the one that begins with the outside write is the easiest to follow. */
const writesFirst = (a: LabChoice, b: LabChoice): number =>
  Number(b.move.kind === 'write') - Number(a.move.kind === 'write');

function crashChoices({ experiment, moves, end }: PlayedWay): Choice[] {
  if (experiment.mayCrash !== true || moves.some(({ kind }) => kind === 'crash')) return [];
  const busy = end.runs.flatMap(({ status, placement }) =>
    status === 'running' ? Object.values(placement) : [],
  );
  return [...new Set(busy)].map((worker) => ({
    line: formatMove({ kind: 'crash', worker }),
    actor: 'crash',
  }));
}

export async function openWalk(
  experiment: Experiment,
  code: RuleCode,
  grain: Grain,
): Promise<Walk<WayOutcome>> {
  const rule = ruleOf(experiment, code);
  const session = await openSession(experiment, code, { isTraced: false });
  const way = new PlayedWay(experiment, session.observe());
  return {
    choices: () =>
      way.moves.length >= WAY_STEPS_MAX
        ? []
        : [...session.choices(grain).toSorted(writesFirst).map(toChoice), ...crashChoices(way)],
    take: async (line) => way.add(await session.take(line), session.observe()),
    judge: () => {
      const verdict = judge(rule, way);
      return {
        verdict,
        brokenStep: verdict.status === 'broken' ? verdict.step : undefined,
        isRetried: way.end.runs.some(({ attempts }) => attempts > 1),
        unfinishedReason: way.unfinishedReason,
      };
    },
    close: () => session.close(),
  };
}
