/** Changes the open experiment only if it can still be played afterwards. */
import { type Experiment, experiment as experimentSchema } from '@stormglass/contract/lab';
import { simulator } from '../../backend/simulator/simulator.ts';
import { changeExperiment, labStore } from '../lab-store.ts';

/** Resolves to the reason for a refusal. */
export async function applyChange(
  experiment: Experiment,
  change: Partial<Experiment>,
): Promise<string | undefined> {
  const id = labStore.getState().open?.id;
  const changed = { ...experiment, ...change, schedule: '' };
  const issue = experimentSchema.safeParse(changed).error?.issues[0];
  if (issue !== undefined) return `${issue.path.join('.')}: ${issue.message}`;
  const played = await simulator.play(changed);
  if (!played.ok) return played.failure.detail;
  if (labStore.getState().open?.id !== id) return 'Another experiment has been opened.';
  changeExperiment(change);
  return undefined;
}
