/** A search may take a call as one step. A find is shown by its accesses, if that ends alike. */
import {
  type Experiment,
  type FoundWay,
  type PlayResult,
  type Verdict,
  withWay,
} from '@stormglass/contract/lab';

type Way = Pick<FoundWay, 'lines' | 'setup' | 'verdict'>;

/** Both resolve to `undefined` if the experiment cannot be played. */
interface Player {
  readonly play: (experiment: Experiment) => Promise<PlayResult | undefined>;
  readonly judge: (experiment: Experiment) => Promise<Verdict | undefined>;
}

/** @param experiment has the rule that the way breaks */
export async function inSingleAccesses(
  { play, judge }: Player,
  experiment: Experiment,
  way: Way,
): Promise<Way> {
  const { setup } = way;
  const played = await play(withWay(experiment, way));
  const lines = played?.steps.flatMap(({ line, parts }) => parts ?? line) ?? way.lines;
  const verdict = await judge(withWay(experiment, { lines, setup }));
  return verdict?.status === way.verdict.status ? { lines, setup, verdict } : way;
}

/** The step at which the way breaks its rule, with the key that shows it. */
export function viewOfFind({ step, witnesses }: Verdict): Experiment['view'] {
  const key = witnesses.findLast((witness) => witness.key !== undefined)?.key;
  return { step, ...(key !== undefined && { key }) };
}
