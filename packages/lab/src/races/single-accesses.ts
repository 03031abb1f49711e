/** A search may take a call as one step. A find is shown by its accesses, if that ends alike. */
import {
  type Experiment,
  type FoundInterleaving,
  type PlayResult,
  type Verdict,
  withInterleaving,
} from '@stormglass/contract/lab';

type Interleaving = Pick<FoundInterleaving, 'lines' | 'setup' | 'verdict'>;

/** Both resolve to `undefined` if the experiment cannot be played. */
interface Player {
  readonly play: (experiment: Experiment) => Promise<PlayResult | undefined>;
  readonly judge: (experiment: Experiment) => Promise<Verdict | undefined>;
}

/** @param experiment has the rule that the interleaving breaks */
export async function inSingleAccesses(
  { play, judge }: Player,
  experiment: Experiment,
  interleaving: Interleaving,
): Promise<Interleaving> {
  const { setup } = interleaving;
  const played = await play(withInterleaving(experiment, interleaving));
  const lines = played?.steps.flatMap(({ line, parts }) => parts ?? line) ?? interleaving.lines;
  const verdict = await judge(withInterleaving(experiment, { lines, setup }));
  return verdict?.status === interleaving.verdict.status ? { lines, setup, verdict } : interleaving;
}

/** The step at which the interleaving breaks its rule, with the key that shows it. */
export function viewOfFind({ step, witnesses }: Verdict): Experiment['view'] {
  const key = witnesses.findLast((witness) => witness.key !== undefined)?.key;
  return { step, ...(key !== undefined && { key }) };
}
