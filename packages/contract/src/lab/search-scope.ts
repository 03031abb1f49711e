/**
 * The scope of a search and the setup of a find, in the words of the Lab and of `npm run simulate`.
 */
import { type Experiment, type LabSetup, MAIN_RUN } from './experiment.ts';
import { handlerRunsOf } from './handler-runs.ts';
import type { SearchResult, SearchScope } from './search-result.ts';

function placementOf(experiment: Experiment): SearchScope['placement'] {
  const { dag, dags, placement } = experiment;
  const runs = [...experiment.runs, ...handlerRunsOf(experiment)];
  const areFixed = [{ dag: dag.name, function: undefined, placement }, ...runs].flatMap((run) => {
    const nodes = [dag, ...dags].find(({ name }) => name === run.dag)?.nodes;
    const ids = nodes?.map(({ id }) => id) ?? [run.function ?? ''];
    return ids.map((id) => Object.hasOwn(run.placement ?? {}, id));
  });
  if (!areFixed.includes(false)) return 'fixed';
  return areFixed.includes(true) ? 'partly-fixed' : 'varied';
}

export const scopeOf = (experiment: Experiment): SearchScope => ({
  caches: Object.keys(experiment.caches).length > 0 ? 'fixed' : 'varied',
  placement: placementOf(experiment),
  workers: experiment.workers.length,
  mayCrash: experiment.mayCrash === true,
  ...(experiment.replicas?.some(({ count }) => count > 1) === true && { hasReplicas: true }),
});

const CACHES = 'what each cache holds at the start';

/** Up to three lines, such as `{ label: 'Varied', items: ['the order of accesses and messages', …] }`. */
export function scopeLines({ scope, grain }: Pick<SearchResult, 'scope' | 'grain'>) {
  const { caches, placement, workers, mayCrash, hasReplicas = false } = scope;
  const onWorkers = `on ${workers} ${workers === 1 ? 'worker' : 'workers'}`;
  const lines = {
    Varied: [
      `the order of ${grain === 'call' ? 'whole calls' : 'accesses'} and messages`,
      caches === 'varied' && CACHES,
      placement === 'varied' && `where nodes run, ${onWorkers}`,
      placement === 'partly-fixed' && `where the nodes without a placement run, ${onWorkers}`,
      'late commit notices',
      hasReplicas && 'when gossip reaches each replica',
      mayCrash && 'one crash of a worker',
    ],
    'Fixed by the experiment': [
      caches === 'fixed' && CACHES,
      placement === 'fixed' && 'where nodes run',
      placement === 'partly-fixed' && 'where some nodes run',
    ],
    'Not varied': [
      grain === 'call' && 'races inside a call',
      'inputs and stored data',
      'further runs and workers',
      mayCrash ? 'further crashes' : 'crashes',
      'lost messages',
      'evictions',
      'clocks, random numbers and module state',
    ],
  };
  return Object.entries(lines)
    .map(([label, items]) => ({ label, items: items.filter((item) => item !== false) }))
    .filter(({ items }) => items.length > 0);
}

/** Sentences on what a find needs besides its steps; none if it has no setup. */
export function setupSentences(setup: LabSetup | undefined): string[] {
  if (setup === undefined) return [];
  const places = Object.entries(setup.placements).flatMap(([run, nodes]) =>
    Object.entries(nodes).map(
      ([node, worker]) => `${run === MAIN_RUN ? node : `${run}.${node}`} runs on ${worker}`,
    ),
  );
  return [
    ...(places.length === 0 ? [] : [`${places.join(', ')}.`]),
    ...Object.entries(setup.caches).map(
      ([worker, keys]) => `The cache of ${worker} holds ${keys.join(', ')} at the start.`,
    ),
    ...(setup.splitsUpdates ? ['The updates of a commit reach a cache one by one.'] : []),
    ...(setup.hasLateNotices ? ['A commit notice reaches its cache late.'] : []),
  ];
}
