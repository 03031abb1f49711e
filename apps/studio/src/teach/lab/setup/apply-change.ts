/** Changes the open experiment only if it can still be played afterwards. */
import { type Experiment, experiment as experimentSchema } from '@stormglass/contract/lab';
import type { Backend } from '../../../base/backend/backend.ts';
import { changeExperiment, labStore } from '../lab-store.ts';
import { messageOf, playOrThrow, sourcesOf } from '../open/sources.ts';
import { touchedKeys, withServerData } from '../open/with-server-data.ts';

/** Fetches the keys that only the changed runs touch. A key that the user has removed stays absent. */
async function dataFor(space: Backend, before: Experiment, changed: Experiment) {
  const sources = sourcesOf(space);
  // The change may be what makes the experiment playable again.
  const touched = await touchedKeys(sources, { ...before, schedule: '' }).then(
    ({ keys }) => keys,
    () => [],
  );
  const settled = [...touched, ...[...before.data, ...changed.data].map(({ key }) => key)];
  return (await withServerData(sources, changed, { settled })).data;
}

/** Resolves to the reason for a refusal. */
export async function applyChange(
  experiment: Experiment,
  change: Partial<Experiment>,
  space?: Backend,
): Promise<string | undefined> {
  const id = labStore.getState().open?.id;
  const changed = { ...experiment, ...change, schedule: '' };
  const issue = experimentSchema.safeParse(changed).error?.issues[0];
  if (issue !== undefined) return `${issue.path.join('.')}: ${issue.message}`;
  try {
    const hasOtherRuns = (['runs', 'arguments'] as const).some(
      (field) => changed[field] !== experiment[field],
    );
    const data = space && hasOtherRuns ? await dataFor(space, experiment, changed) : changed.data;
    await playOrThrow({ ...changed, data });
    if (labStore.getState().open?.id !== id) return 'Another experiment has been opened.';
    changeExperiment({ ...change, data });
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}
