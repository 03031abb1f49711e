/** The DAGs and functions that can be added to an experiment as another run, and what each needs for it. */
import { getInvocation, listDags, listFunctions } from '@stormglass/client';
import {
  allRuns,
  type Experiment,
  type PlayResult,
  type RunTarget,
  targetName,
  targetTitle,
} from '@stormglass/contract/lab';
import type { Backend } from '../../../base/backend/backend.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { fetchHistories, type Writer, writersOf } from '../open/key-writers.ts';
import { lastInputs, loadTarget, withTarget } from '../open/load-target.ts';
import { inputsOfRun } from '../open/run-inputs.ts';
import { unwrapResponse, playOrThrow, sourcesOf } from '../open/sources.ts';
import { touchedKeys } from '../open/with-server-data.ts';
import { takesForm } from '../../../base/document/forms.ts';

export interface RunOffer {
  readonly id: string;
  readonly label: string;
  readonly description?: string | undefined;
  readonly target: RunTarget;
  /** Its newest run that wrote one of the experiment's keys. */
  readonly invocation?: string | undefined;
}

function offerOf({
  target,
  keys = [],
  invocations: [invocation] = [],
}: Partial<Writer> & Pick<Writer, 'target'>): RunOffer {
  const description = keys.length === 0 ? undefined : `writes ${namesText(keys)}`;
  return { id: targetTitle(target), label: targetTitle(target), description, target, invocation };
}

const ownTargets = ({ dag, dags, functions }: Experiment): RunTarget[] => [
  ...[dag, ...dags].map(({ name }) => ({ dag: name })),
  ...functions.map(({ name }) => ({ function: name })),
];

/** The writers of the experiment's keys, its own DAGs and functions, and then the rest of the space. */
export async function runOffers(
  experiment: Experiment,
  space: Backend | undefined,
): Promise<RunOffer[]> {
  const own = ownTargets(experiment).map((target) => offerOf({ target }));
  const [writers, rest] = space === undefined ? [[], []] : await spaceOffers(experiment, space);
  const isThere = ({ id }: RunOffer) => [...own, ...rest].some((offer) => offer.id === id);
  const offers = [...writers.filter((writer) => isThere(writer)), ...own, ...rest];
  return [...Map.groupBy(offers, ({ id }) => id).values()].flatMap((same) => same.slice(0, 1));
}

async function spaceOffers(experiment: Experiment, space: Backend) {
  const [keys, dags, functions] = await Promise.all([
    touchedKeys(sourcesOf(space), experiment).then((touched) => touched.keys),
    unwrapResponse(listDags(space)),
    unwrapResponse(listFunctions(space)),
  ]);
  const targets = [
    ...dags.map(({ name }) => ({ dag: name })),
    // A block's function does nothing without the form that a node gives it.
    ...functions
      .filter(({ parameters }) => !takesForm(parameters))
      .map(({ name }) => ({ function: name })),
  ];
  return [
    writersOf(await fetchHistories(space, keys)).map((writer) => offerOf(writer)),
    targets.map((target) => offerOf({ target })),
  ] as const;
}

export interface PreparedRun {
  /** With the graph and code of the run, but not yet the run. */
  readonly experiment: Experiment;
  readonly signatures: PlayResult['signatures'];
  readonly inputs: Experiment['arguments'];
}

/** The inputs that the experiment already uses for the target, or else those of its run in the history. */
async function inputsFor(
  experiment: Experiment,
  { target, invocation }: RunOffer,
  space: Backend | undefined,
) {
  const run = allRuns(experiment).find(
    (candidate) => targetTitle(candidate) === targetTitle(target),
  );
  if (run !== undefined) return run.arguments;
  if (space && invocation !== undefined)
    return inputsOfRun(await unwrapResponse(getInvocation(space, invocation)));
  const node = experiment.dag.nodes.find((candidate) => candidate.function === target.function);
  if (node !== undefined) return { [targetName(target)]: experiment.arguments[node.id] ?? {} };
  return space ? lastInputs(space, target) : {};
}

export async function prepareRun(
  known: Experiment,
  offer: RunOffer,
  space: Backend | undefined,
): Promise<PreparedRun> {
  const isOwn = ownTargets(known).some((target) => targetTitle(target) === offer.id);
  const experiment =
    space && !isOwn ? withTarget(known, await loadTarget(space, offer.target)) : known;
  const [{ signatures }, inputs] = await Promise.all([
    playOrThrow({ ...experiment, schedule: '' }),
    inputsFor(known, offer, space),
  ]);
  return { experiment, signatures, inputs };
}
