/**
 * Takes from the setup of a find what the find does not need.
 */
import type { LabAccess, LabSetup } from '@stormglass/contract/lab';
import type { RuleCode } from '../rules/judge.ts';
import { same } from '../rules/same.ts';
import { ExperimentWalk, type GrainedExperiment } from './experiment-walk.ts';
import { cachesOf, copiesOf } from './setups.ts';

/** Each costs a play before the find is shown. */
const COPIES_TRIED_MAX = 20;

export interface Find {
  readonly setup: LabSetup;
  readonly lines: readonly string[];
}

/** Takes the earliest of the find's lines that is open. Returns the interleaving if it breaks the rule. */
export async function replayFind(
  experiment: GrainedExperiment,
  code: RuleCode,
  { setup, lines }: Find,
  isPruned: boolean,
): Promise<Find | undefined> {
  const walk = await ExperimentWalk.open({ ...experiment, setup }, code, isPruned);
  try {
    const wanted = [...lines];
    for (let open = walk.choices(); open[0] !== undefined; open = walk.choices()) {
      const offered = new Set(open.map(({ line }) => line));
      const index = wanted.findIndex((line) => offered.has(line));
      await walk.take((index === -1 ? undefined : wanted.splice(index, 1)[0]) ?? open[0].line);
    }
    return walk.judge().brokenStep === undefined ? undefined : { setup, lines: walk.lines };
  } finally {
    walk.close();
  }
}

/** @param accesses those of the find */
export async function withSimplestSetup(
  experiment: GrainedExperiment,
  code: RuleCode,
  first: Find,
  accesses: readonly LabAccess[],
): Promise<Find> {
  let find = first;
  const prefer = async (change: Partial<LabSetup>): Promise<void> => {
    const setup = { ...find.setup, ...change };
    if (!same(setup, find.setup))
      find = (await replayFind(experiment, code, { ...find, setup }, false)) ?? find;
  };
  const preferCopies = (keeps: (worker: string, key: string) => boolean) =>
    prefer({ caches: cachesOf(copiesOf(find.setup).filter((copy) => keeps(...copy))) });
  await prefer({ hasLateNotices: false });
  await prefer({ caches: {} });
  await preferCopies((at, held) =>
    accesses.some(({ worker, key }) => worker === at && key === held),
  );
  for (const [worker, key] of copiesOf(find.setup).slice(0, COPIES_TRIED_MAX))
    await preferCopies((at, held) => at !== worker || held !== key);
  await prefer({ splitsUpdates: false });
  return find;
}
