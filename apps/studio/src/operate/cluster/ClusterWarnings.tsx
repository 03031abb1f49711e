/** The cluster's conditions and dead workers, for a screen that does not show the cluster. */
import { namesText } from '../../base/text/phrases.ts';
import { Conditions } from './Conditions.tsx';
import { useWorkers } from './use-workers.ts';

export function ClusterWarnings() {
  const { status, isLive, workers } = useWorkers();
  const dead = workers.filter(({ state }) => isLive && state === 'crashed').map(({ id }) => id);
  const who = `${dead.length === 1 ? 'Worker' : 'Workers'} ${namesText(dead)}`;
  const crash = {
    type: 'crash',
    detail: `${who} died. Runs that were affected start another attempt.`,
  };
  const conditions = status?.conditions ?? [];
  return <Conditions conditions={dead.length === 0 ? conditions : [...conditions, crash]} />;
}
