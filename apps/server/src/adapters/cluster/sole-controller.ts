/**
 * A single server is the controller from its start, and its own events are all that there are.
 */
import type { Cluster } from './cluster.ts';

export const soleController = (
  events: Cluster['ownEvents'],
): Pick<Cluster, 'router' | 'whenLogged' | 'ownEvents' | 'whenController' | 'logCollector'> => ({
  ...events,
  ownEvents: events,
  whenController: Promise.resolve(),
  logCollector: {},
});
