/**
 * Pure functions that adapt a waiting run to the newest versions, or explain why it is incompatible
 * (docs/guides/changing-a-service.md). Outcomes and keys follow renamed nodes as they do in a retry.
 */
import {
  assert,
  canonicalJson,
  type Dag,
  type DagEdge,
  DEFAULT_LEVEL,
  hasWaits,
  isErrorEdge,
  isRoundlessPath,
  isTimeoutEdge,
  isWaitPath,
  levelTraits,
  nodePathOf,
  outerPathsOf,
  readResume,
  sinksOf,
  takenEdges,
  topNodeOf,
  waitAnswersOf,
} from '@stormglass/core';
import {
  type ArgumentMap,
  type BroughtDefinitions,
  type Given,
  type GivenOutcomes,
  parseFamilyKeys,
  type Resume,
  sentPathOf,
} from '@stormglass/runtime';
import type { Lookup } from '../catalog/invoked-names.ts';
import type { WaitingRun } from '../protocol/accepted-records.ts';
import { leftPathsOf } from '../runs/former-paths.ts';
import { refit } from '../runs/refit.ts';
import type { FittedRun } from '../runs/step.ts';
import { progressOf } from '../runs/waiting-record.ts';
import {
  fitRetry,
  nodeAt,
  type NodeTree,
  type Renamed,
  type RetryTarget,
} from '../runs/renamed-nodes.ts';
import {
  dagAround,
  type DagChange,
  earlierPathOf,
  type Passage,
  passageThrough,
} from './skipped-steps.ts';

export interface MoveTarget extends Pick<RetryTarget, 'nameOf'> {
  readonly dag: Dag;
  /** The DAG and all that it runs. */
  readonly definitions: BroughtDefinitions;
  readonly find: Lookup;
  /** The ports of the newest version of a DAG's handler. */
  readonly handlerPortsOf: (dag: Dag) => readonly string[];
}

interface Move extends DagChange {
  readonly run: WaitingRun;
  readonly target: MoveTarget;
  readonly renamed: Renamed;
}

const treeOf = (dag: Dag, { dags }: BroughtDefinitions): NodeTree<Dag> => ({
  dag,
  dagOf: (name) => dags.find((candidate) => candidate.name === name),
});

const isState = (path: string): boolean => path.includes(':');

const isNulled = (renamed: Renamed, path: string): boolean =>
  [path, ...outerPathsOf(path)].some((one) => renamed[one] === null);

/** Explains the incompatibility if the new DAG lacks an open wait, or a node that has already run. */
function incompatibilityOfGone({ run, now, renamed, pathOf }: Move): string | undefined {
  const all = [...progressOf(run).given].filter(([, { status }]) => status !== 'skipped');
  for (const [earlier, { status }] of all) {
    const [node, path] = [nodePathOf(earlier), pathOf(earlier)];
    if (status === 'waiting' && (path === undefined || !isWaitPath(now.dag, path, now.dagOf)))
      return (
        `Its wait "${earlier}" no longer exists. If it has another path now, name that in ` +
        '"renamed".'
      );
    const isThere = path !== undefined && nodeAt(now, nodePathOf(path)) !== undefined;
    if (!isThere && !isNulled(renamed, node) && !isState(earlier))
      return (
        `Its node "${node}" already ran, but no longer exists. Name its new path in ` +
        '"renamed", or null if no node replaces it.'
      );
  }
  return undefined;
}

const answerOf = (node: ReturnType<typeof nodeAt>): string =>
  canonicalJson(node?.wait?.answer ?? null);

/**
 * Maps the resume values that no segment has been given yet to the new paths, or explains why they do not
 * fit.
 */
function keptAfter({
  run,
  now,
  target,
  renamed,
  pathOf,
}: Move): FittedRun['waiting']['kept'] | string {
  const kept = new Map<string, Resume>();
  for (const [earlier, resume] of run.waiting.kept) {
    const path = pathOf(earlier);
    if (isNulled(renamed, nodePathOf(earlier))) continue;
    const sent = sentPathOf(earlier);
    const isWait = sent === earlier ? isWaitPath : isRoundlessPath;
    if (path === undefined || !isWait(now.dag, sentPathOf(path), now.dagOf))
      return (
        `It has a value for the wait "${sent}", which no longer exists. Name its new path in ` +
        '"renamed", or null.'
      );
    const { answers } = waitAnswersOf(target.definitions.dags, sentPathOf(path));
    const read = readResume(answers, resume.value);
    if (!read.ok || (answers.declared !== undefined && sent !== earlier))
      return `It has a value for the wait "${sent}", which the new "answer" or its conditions do not accept.`;
    kept.set(path, { ...resume, value: read.value });
  }
  return kept;
}

/** The paths of the results that the checkpoint has dropped. An `undefined` result is absent too. */
function unsavedIn({ run, before }: Move): readonly string[] {
  const { given } = progressOf(run);
  const hasEnded = (outcome: Given | undefined): boolean =>
    outcome?.status === 'skipped' ||
    (outcome !== undefined && outcome.status !== 'waiting' && outcome.isNew !== true);
  const dropped = [...given].flatMap(([call, outcome]) => {
    if (outcome.status !== 'returned' || outcome.value !== undefined || isState(call)) return [];
    const path = nodePathOf(call);
    const [dag, node] = [dagAround(before, path), nodeAt(before, path)];
    if (dag === undefined || node === undefined) return call;
    const prefix = call.slice(0, call.lastIndexOf('/') + 1);
    const isSaved =
      (prefix === '' ? dag.onFailure !== undefined : node.shield === true) ||
      sinksOf(dag).includes(node.id) ||
      dag.edges.some(({ from, to }) => from === node.id && !hasEnded(given.get(prefix + to)));
    return isSaved ? [] : call;
  });
  return [...new Set([...(run.waiting.unsaved ?? []), ...dropped])];
}

const readsResult = (edge: DagEdge): boolean =>
  !isErrorEdge(edge) &&
  (edge.parameter !== undefined || (edge.when !== undefined && !isTimeoutEdge(edge)));

/** Explains the incompatibility if the new DAG needs a saved outcome in a way that the run cannot provide. */
function incompatibilityOfOutcomes(
  move: Move,
  { outcomes, calls }: Passage,
  unsaved: ReadonlySet<string>,
) {
  const { before, now, target } = move;
  const ports = target.handlerPortsOf(now.dag);
  const isHandled = ports.includes('results') || ports.includes('event');
  for (const { dag, prefix } of calls) {
    const sinks = sinksOf(dag);
    for (const node of dag.nodes) {
      const call = prefix + node.id;
      const outcome = outcomes.get(call);
      if (outcome === undefined || outcome.status === 'skipped') continue;
      const edges = dag.edges.filter(({ from }) => from === node.id);
      const reader = edges.find((edge) => readsResult(edge) && !outcomes.has(prefix + edge.to));
      if (node.wait !== undefined && reader !== undefined) {
        const earlier = nodeAt(before, earlierPathOf(move, nodePathOf(call)) ?? '');
        if (answerOf(earlier) !== answerOf(node))
          return `The "answer" of its wait "${call}" has changed.`;
      }
      if (outcome.status === 'failed') {
        const taken = takenEdges(edges, outcome);
        if (!taken.ok || taken.value.size === 0)
          return `${call} failed, and no edge catches that failure any more.`;
      }
      if (!unsaved.has(call)) continue;
      if (reader !== undefined)
        return `${prefix}${reader.to} needs the result of ${call}, which was not saved.`;
      if (sinks.includes(node.id))
        return `The result of ${call} is now a result of its DAG, but was not saved.`;
      if (isHandled && (prefix === '' || node.shield === true))
        return `The handler of "onFailure" needs the result of ${call}, which was not saved.`;
    }
  }
  return undefined;
}

/**
 * Explains the incompatibility if the declared `answer` of an open wait has changed, including in a list
 * item.
 */
function incompatibilityOfAnswers({ now }: Move, outcomes: GivenOutcomes): string | undefined {
  const [path] =
    [...outcomes].find(
      ([call, outcome]) =>
        outcome.status === 'waiting' &&
        !isState(call) &&
        canonicalJson(outcome.answer ?? null) !== answerOf(nodeAt(now, nodePathOf(call))),
    ) ?? [];
  return path && `The "answer" of its wait "${path}" has changed.`;
}

function incompatibilityOfSettings({ run, before, now, target }: Move): string | undefined {
  const { consistency: level, request } = run;
  const [was, is] = [before, now].map(({ dag }) => dag.consistency ?? DEFAULT_LEVEL);
  if (was !== is && is !== level)
    return `The level has changed to ${is}, and the run is at ${level}.`;
  const isValidating = (dag: Dag | undefined): boolean =>
    dag?.consistency !== undefined && levelTraits[dag.consistency].validatesAll;
  const stricter = target.definitions.dags
    .slice(1)
    .find((dag) => isValidating(dag) && !isValidating(before.dagOf(dag.name)));
  if (stricter !== undefined && !levelTraits[level].validatesAll)
    return `The level of ${stricter.name} has changed to ${stricter.consistency}, and the run is at ${level}.`;
  if (request.store !== undefined && sinksOf(now.dag).length > 1)
    return 'The run has "store", which needs one sink.';
  const [took, takes] = [before, now].map(({ dag }) =>
    target.handlerPortsOf(dag).includes('requests'),
  );
  const hasRun = [...progressOf(run).given].some(
    ([path, { status }]) =>
      status !== 'skipped' && nodeAt(before, nodePathOf(path))?.function !== undefined,
  );
  return takes === true && took !== true && hasRun && request.requestLog === undefined
    ? 'The handler of "onFailure" needs the requests of the earlier segments, which were not saved.'
    : undefined;
}

/** A link identifies its wait by path, so a path must not end up referring to two different waits. */
function incompatibilityOfLinks({ now }: Move, family: string): string | undefined {
  const waitsAt = (path: string): boolean => {
    const node = nodeAt(now, path);
    return node !== undefined && hasWaits({ nodes: [node] }, now.dagOf);
  };
  const [from, to] = leftPathsOf(family).find((paths) => paths.every(waitsAt)) ?? [];
  return from && `The links to "${from}" lead to "${to}", so no other wait can have that path.`;
}

function argumentsAfter(move: Move, outcomes: GivenOutcomes): ArgumentMap | string {
  const { run, now, target, pathOf } = move;
  const { given } = progressOf(run);
  const args: ArgumentMap = new Map();
  for (const [earlier, values] of run.request.arguments) {
    const path = pathOf(earlier);
    if (path === undefined || (given.has(earlier) && nodeAt(now, path) === undefined)) continue;
    args.set(topNodeOf(path), new Map([...(args.get(topNodeOf(path)) ?? []), ...values]));
  }
  const fitted = refit(args, now.dag, target.find, { isByPort: false, given: outcomes });
  if (fitted.ok) return args;
  const { type, node, parameter, detail } = fitted.failure;
  if (type === 'missing-argument')
    return `${node} needs a value for ${parameter}, which the run does not have.`;
  return type === 'unknown-parameter' && args.has(node ?? '')
    ? `The run has a value for ${parameter} of ${node}, which the DAG no longer takes.`
    : detail;
}

/**
 * Selects the renames that apply to this DAG, since other DAGs may have nodes with the same names. A rename
 * applies if its new name was unused or is itself renamed. A removal applies if the node is really gone or
 * replaced.
 */
export function ownRenames(
  asked: Renamed,
  pinned: BroughtDefinitions,
  target: MoveTarget,
): Renamed {
  const [dag] = pinned.dags;
  assert(dag !== undefined, 'the run is one of a DAG');
  const [before, now] = [treeOf(dag, pinned), treeOf(target.dag, target.definitions)];
  const entries = Object.entries(asked).filter(([from]) => nodeAt(before, from) !== undefined);
  const isFree = (path: string): boolean =>
    nodeAt(before, path) === undefined || Object.hasOwn(asked, path);
  const moved = entries.filter(([, to]) => to !== null && nodeAt(now, to) && isFree(to));
  const gone = entries.filter(
    ([from, to]) => to === null && (!nodeAt(now, from) || moved.some((one) => one[1] === from)),
  );
  return Object.fromEntries([...moved, ...gone]);
}

/**
 * The changes to the run's record, or a sentence that says why it does not fit.
 * @param pinned the definitions that the run has now, its own DAG first
 * @param asked may also name nodes that only other runs have
 */
export function fitMove(
  run: WaitingRun,
  pinned: BroughtDefinitions,
  target: MoveTarget,
  asked: Renamed,
): FittedRun | string {
  const [dag] = pinned.dags;
  assert(dag !== undefined, 'the run is one of a DAG');
  const [before, now] = [treeOf(dag, pinned), treeOf(target.dag, target.definitions)];
  const renamed = Object.fromEntries(
    Object.entries(asked).filter(([path]) => nodeAt(before, path) !== undefined),
  );
  const { request } = run;
  const fit = (given: GivenOutcomes, family?: string) =>
    fitRetry(
      { renamed },
      { dags: [...pinned.dags], family },
      given,
      { ...now, nameOf: target.nameOf },
      'the request',
    );
  // First check only the names, without outcomes, so that a removed node is reported as removed.
  const named = fit(new Map());
  if (!named.ok) return named.failure.detail;
  const moves = new Map(
    Object.entries(renamed).flatMap(([from, to]) => (to === null ? [] : [[from, to] as const])),
  );
  const move = { run, target, renamed, before, now, moves, pathOf: named.value.pathOf };
  const early = incompatibilityOfGone(move) ?? incompatibilityOfSettings(move);
  if (early !== undefined) return early;
  const fitted = fit(progressOf(run).given, request.family);
  if (!fitted.ok) return fitted.failure.detail;
  // Always set `family`, which tells the executors that a list may now have different items.
  const { given, family = JSON.stringify(parseFamilyKeys(undefined)) } = fitted.value;
  const remaining = new Map(
    [...given].filter(([path]) => nodeAt(now, nodePathOf(path)) !== undefined),
  );
  const passage = passageThrough(move, remaining);
  const { outcomes } = passage;
  const unsaved = unsavedIn(move).flatMap((path) => move.pathOf(path) ?? []);
  const incompatibility =
    passage.incompatibility ??
    incompatibilityOfAnswers(move, outcomes) ??
    incompatibilityOfOutcomes(move, passage, new Set(unsaved)) ??
    incompatibilityOfLinks(move, family);
  if (incompatibility !== undefined) return incompatibility;
  const [kept, args] = [keptAfter(move), argumentsAfter(move, outcomes)];
  if (typeof kept === 'string') return kept;
  if (typeof args === 'string') return args;
  // Keep a timeout that the caller chose. Otherwise use the new DAG's timeout.
  const timeoutMs = request.timeoutMs === dag.timeoutMs ? target.dag.timeoutMs : request.timeoutMs;
  return {
    request: { arguments: args, given: outcomes, family, timeoutMs },
    waiting: { kept, unsaved },
    renamed: moves.size === 0 ? undefined : [...moves],
  };
}
