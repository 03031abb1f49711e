/**
 * Turns `mockResults` and `rerun` into the outcomes that a run is given, and the arguments of an earlier run.
 */
import type { Rerun } from '@stormglass/contract';
import {
  allLevels,
  asData,
  type ConsistencyLevel,
  type Dag,
  fail,
  type Failure,
  FLOW_LIMITS,
  type FunctionDefinition,
  MASKED,
  maskSealed,
  nodeAtPath,
  type Result,
  succeed,
  topNodeOf,
  valueOf,
} from '@stormglass/core';
import {
  type ArgumentMap,
  type BroughtDefinitions,
  type Given,
  type GivenOutcomes,
  isNoteId,
  lengthOfGiven,
} from '@stormglass/runtime';
import { NOUNS } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import { checkMovedItems } from '../directory/moved-items.ts';
import { dagOfFunction, dagOfTarget, fitRetry } from '../runs/renamed-nodes.ts';
import { givenOfRerun, mocked, withCredentials, withoutCredentials } from '../directory/rerun.ts';
import { forgottenRetry, NO_CONTROLLER } from '../directory/retries.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import { hasRunFailed, keySourceOf } from '../protocol/run-record.ts';
import { FIND_PAST_RUN, type PastRun } from '../protocol/run-topics.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { isRecord, isReference, shown } from '../service/json-values.ts';
import type { RequestServices } from './request-services.ts';
import { type ResponseRules, responseRulesOf } from './response-rules.ts';
import { REF_OF_DATA } from '../runs/invocation-record.ts';

export interface TargetName {
  readonly kind: PastRun['kind'];
  readonly name: string;
}

export interface BoundGiven {
  readonly given: GivenOutcomes;
  readonly only: readonly string[] | undefined;
  /** For a retry: the source of the keys of its calls. */
  readonly firstRun: string | undefined;
  readonly nominalStartMs: number | undefined;
  readonly family: BoundRequest['family'];
  readonly fittedTo: BoundRequest['fittedTo'];
  readonly requestLog: BoundRequest['requestLog'];
  readonly keyedRequests: BoundRequest['keyedRequests'];
  /** Set if the new run joins the earlier run's family. */
  readonly related: BoundRequest['related'];
  readonly responseRules: ResponseRules | undefined;
  readonly warnings: BoundRequest['warnings'];
  /** For a retry: the arguments of the nodes that do not run again. Its record shows them too. */
  readonly unused: ArgumentMap;
  /** Node → parameter → value, as `readBody` makes it. */
  readonly arguments: unknown;
  /** Whether it has inherited the arguments of a run that a trigger has started. */
  readonly isOfTrigger: boolean;
  /** The level of the earlier run. */
  readonly consistency: ConsistencyLevel | undefined;
}

const AGAINST_CANCELLATION =
  'The run that this one retries was cancelled, and failed before the cancellation took ' +
  'effect. This retry continues its work anyway.';

/** A retry of a family whose newest run has not failed. It starts nothing. */
interface RedundantRetry {
  readonly newest: string;
}

const entriesOf = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : [];

/** Stands for {@link REF_OF_DATA} while the arguments are parsed. */
const MARKED_REF = String.raw`{"$ref\u0000":`;

const textOf = (value: unknown): string =>
  JSON.stringify(value).replaceAll(MARKED_REF, () => '{"$ref":');

const TOO_LARGE: Failure = {
  type: 'value-too-large',
  detail:
    `The results given to a run are limited to ${FLOW_LIMITS.checkpointLengthMax / 2 ** 20} ` +
    'MB of JSON.',
};

/**
 * The history stores a reference instead of the value in a key trigger's change. A rerun gets the current
 * value.
 */
async function withChangedValues(
  gateway: RequestServices['cluster']['gateway'],
  past: PastRun,
): Promise<PastRun> {
  const args: unknown = JSON.parse(past.arguments || '{}');
  for (const [, change] of entriesOf(args).flatMap(([, values]) => entriesOf(values))) {
    if (!isRecord(change)) continue;
    const { key, value } = change;
    if (typeof key !== 'string' || !isReference(value) || value.$ref !== key) continue;
    const found = await gateway.get(key);
    const text = found && valueOf(found);
    Object.assign(change, { value: text === undefined ? undefined : JSON.parse(text) });
  }
  return { ...past, arguments: JSON.stringify(args) };
}

/** A function has no checkpoint, so its retry needs nothing from the trace. */
const asRunOfDag = (past: PastRun, name: string): PastRun => ({
  ...past,
  arguments: `{${JSON.stringify(name)}:${past.arguments || '{}'}}`,
  given: new Map(),
  dags: [dagOfFunction(name)],
});

async function findPast(
  { invocations, runs, cluster }: RequestServices,
  id: string,
  kind: PastRun['kind'],
): Promise<Result<PastRun>> {
  const controller = cluster.machines.controller();
  const found = invocations.accepted.isLeading
    ? succeed(await runs.findPast(id))
    : await (controller === undefined
        ? undefined
        : cluster.machines.calls.call(controller, FIND_PAST_RUN, id));
  if (found?.ok !== true) return found ?? fail(NO_CONTROLLER);
  const past = found.value;
  if (past === null)
    return fail({
      type: 'invocation-not-found',
      detail: `No invocation ${shown(id)} is known here.`,
    });
  if (past.kind !== kind) {
    const detail = `"rerun" takes a run of a ${NOUNS[kind]}, but ${id} ran a ${NOUNS[past.kind]}.`;
    return fail({ type: 'invalid-request', detail });
  }
  const marked = { ...past, arguments: past.arguments.replaceAll(REF_OF_DATA, () => MARKED_REF) };
  const byNode = past.function === undefined ? marked : asRunOfDag(marked, past.function.name);
  return succeed(isNoteId(id) ? await withChangedValues(cluster.gateway, byNode) : byNode);
}

type Earlier = PastRun & { readonly id: string };

/** The run that `rerun` names or, for a retry, the newest one of its family. */
async function findEarlier(
  context: RequestServices,
  named: string,
  isRetry: boolean,
  kind: PastRun['kind'],
): Promise<Result<Earlier>> {
  const first = await findPast(context, named, kind);
  const id = (isRetry && first.ok ? first.value.newest : undefined) ?? named;
  const past = id === named ? first : await findPast(context, id, kind);
  if (past.ok) return succeed({ ...past.value, id });
  return id !== named && past.failure.type === 'invocation-not-found'
    ? fail(forgottenRetry(id))
    : past;
}

/**
 * The arguments of nodes that do not run again. No call receives them, so they need not fit the current
 * functions.
 */
function unusedArgumentsOf(
  { arguments: text }: PastRun,
  dag: Dag,
  given: GivenOutcomes,
): ArgumentMap {
  const unused: ArgumentMap = new Map();
  for (const [node, values] of entriesOf(JSON.parse(text || '{}'))) {
    if (!given.has(node) || dag.nodes.every(({ id }) => id !== node)) continue;
    const texts = entriesOf(values).map(([name, one]) => [name, { value: textOf(one) }] as const);
    unused.set(node, new Map(texts));
  }
  return unused;
}

/** Merges the earlier run's arguments with the request's. The request's arguments take precedence. */
function argumentsOf(
  { arguments: text, trigger }: PastRun,
  sent: unknown,
  dag: Dag,
  given: GivenOutcomes,
  mayHaveStandIns: boolean,
): Result<unknown> {
  const merged = new Map(
    entriesOf(sent).map(([node, values]) => [node, new Map(entriesOf(values))]),
  );
  for (const [node, values] of entriesOf(JSON.parse(text || '{}'))) {
    if (given.has(node) || dag.nodes.every(({ id }) => id !== node)) continue;
    const own = merged.get(node) ?? new Map<string, unknown>();
    for (const [parameter, value] of entriesOf(values).filter(([name]) => !own.has(name))) {
      if (mayHaveStandIns && value === '[not kept]') {
        const detail = `The history did not keep ${parameter} of ${node}. Add it to "arguments".`;
        return fail({ type: 'result-not-kept', node, parameter, detail });
      }
      const json = trigger === undefined ? textOf(value) : asData(textOf(value));
      own.set(parameter, isReference(value) ? value : json);
    }
    merged.set(node, own);
  }
  return succeed(
    Object.fromEntries(Array.from(merged, ([node, values]) => [node, Object.fromEntries(values)])),
  );
}

/** A retry treats an error response as its endpoint does, even if the run has failed for another reason. */
function rulesOfRetry({ triggers }: RequestServices, past: PastRun): ResponseRules {
  const trigger = past.trigger === undefined ? undefined : triggers.get(past.trigger);
  return {
    ...(trigger?.http && responseRulesOf(trigger)),
    ...(past.isRolledBack && { on5xx: 'roll-back' }),
  };
}

/** The earlier requests to pass on to the retry's failure handler, if it takes them. */
function requestLogOf({ catalog }: RequestServices, dag: Dag, past: PastRun): string | undefined {
  const { onFailure } =
    (past.function === undefined ? dag : catalog.functions.find(dag.name)) ?? {};
  return catalog.takesRequests(onFailure) ? past.requestLog : undefined;
}

/** Maps the outcomes, arguments and keys of a failed run to the node paths of the current DAG. */
function fitTo(
  { catalog }: RequestServices,
  { dag, brought }: { readonly dag: Dag; readonly brought: BroughtDefinitions | undefined },
  rerun: Rerun,
  past: PastRun,
  given: GivenOutcomes,
) {
  const fitted = fitRetry(rerun, past, given, {
    dag,
    dagOf: catalog.lookup(brought).dag,
    nameOf: catalog.nameOf,
  });
  if (!fitted.ok) return fitted;
  if (rerun.renamed === undefined) return succeed({ ...fitted.value, past });
  // A retry without events is read as its predecessor, but its arguments already use the new node ids.
  const isNewer = (node: string): boolean =>
    past.dags?.[0]?.nodes.some(({ id }) => id === node) === false;
  const args = entriesOf(JSON.parse(past.arguments || '{}')).flatMap(([node, values]) => {
    const path = isNewer(node) ? node : fitted.value.pathOf(node);
    return path === undefined ? [] : [[topNodeOf(path), values]];
  });
  return succeed({
    ...fitted.value,
    past: { ...past, arguments: JSON.stringify(Object.fromEntries(args)) },
  });
}

interface GivenRequest {
  /** The raw body, because a schema would drop an entry called `__proto__`. */
  readonly rawBody: unknown;
  readonly rerun: Rerun | undefined;
  readonly brought: BroughtDefinitions | undefined;
  readonly isDryRun: boolean | undefined;
  /** When the request has arrived, in milliseconds since 1970. */
  readonly askedAtMs: number;
}

const isRetryBy = (rerun: Rerun | undefined): boolean =>
  rerun !== undefined && (rerun.only ?? rerun.from) === undefined;

/** Whether the run joins the earlier run's family. A dry run does not, because it commits nothing. */
const joinsFamily = ({ rerun, isDryRun }: GivenRequest): boolean =>
  isRetryBy(rerun) && isDryRun !== true;

async function bindGivenOfDag(
  context: RequestServices,
  dag: Dag,
  request: GivenRequest,
): Promise<Result<BoundGiven | RedundantRetry>> {
  const { rawBody, rerun, brought } = request;
  const body = new Map(entriesOf(rawBody));
  const mocks = new Map<string, Given>();
  for (const [node, value] of entriesOf(body.get('mockResults'))) {
    if (nodeAtPath(dag, node, context.catalog.lookup(brought).dag) === undefined) {
      const detail = `"mockResults" names ${shown(node)}, which is not a node of ${dag.name} or a path into one.`;
      return fail({ type: 'unknown-node', node, detail });
    }
    mocks.set(node, mocked(JSON.stringify(value)));
  }
  const past = rerun && (await findEarlier(context, rerun.invocation, joinsFamily(request), 'dag'));
  if (past?.ok === false) return past;
  return bindEarlier(context, { kind: 'dag', dag }, request, {
    past: past?.value,
    mocks,
    sent: body.get('arguments'),
  });
}

/** Binds the retry of a function as if it were a DAG with one node. `arguments` belong to that node. */
async function bindRetryOfFunction(
  context: RequestServices,
  definition: FunctionDefinition,
  request: GivenRequest & { readonly rerun: Rerun },
): Promise<Result<BoundGiven | RedundantRetry>> {
  const { invocation, unlessSuperseded } = request.rerun;
  const past = await findEarlier(context, invocation, joinsFamily(request), 'function');
  if (!past.ok) return past;
  const { name } = definition;
  const ran = past.value.function;
  if (ran === undefined || (ran.id !== idOf(definition) && ran.name !== name)) {
    const detail =
      ran === undefined
        ? 'Only an accepted run of a function can be retried, but this run answered its ' +
          `caller directly. Invoke ${name} again.`
        : `${invocation} ran the function ${ran.name}, not ${name}.`;
    return fail({ type: 'invalid-request', detail });
  }
  const rerun = {
    invocation,
    unlessSuperseded,
    ...(ran.name !== name && { renamed: { [ran.name]: name } }),
  };
  const sent = { [name]: new Map(entriesOf(request.rawBody)).get('arguments') };
  const parts = { past: past.value, mocks: new Map(), sent };
  const bound = bindEarlier(context, { kind: 'function', name }, { ...request, rerun }, parts);
  if (!bound.ok || 'newest' in bound.value) return bound;
  return succeed({
    ...bound.value,
    arguments: new Map(entriesOf(bound.value.arguments)).get(name),
  });
}

/** Returns `undefined` if the target is unknown. Binding the target reports that error. */
export function bindGiven(
  services: RequestServices,
  { kind, name }: TargetName,
  request: GivenRequest,
): Promise<Result<BoundGiven | RedundantRetry>> | undefined {
  const { catalog } = services;
  const { brought, rerun } = request;
  if (kind === 'dag') {
    const dag = brought?.dags[0] ?? catalog.dags.find(name);
    return dag && bindGivenOfDag(services, dag, request);
  }
  const definition = catalog.lookup(brought).function(name) ?? catalog.functions.find(name);
  return definition && rerun && bindRetryOfFunction(services, definition, { ...request, rerun });
}

/**
 * A retry does the same work as a redelivery, so it inherits the delivery's key. The exception is a retry of
 * a run that was already superseded: its caller wants the work done again.
 */
function relatedOfRetry(
  { id, related = {}, supersededAtMs = Infinity }: Earlier,
  { rerun, askedAtMs }: GivenRequest,
): BoundRequest['related'] {
  const { firstRun = id, handles, keySource, deliveryKey } = related;
  const isOnPurpose = supersededAtMs <= askedAtMs && rerun?.unlessSuperseded !== true;
  return {
    ...{ retryOf: id, firstRun, handles },
    ...(keySource !== undefined && { keySource }),
    ...(deliveryKey !== undefined && !isOnPurpose && { deliveryKey }),
  };
}

/** Refuses a run that would act on a mask in place of a credential. */
function checkMasks(args: unknown, given: GivenOutcomes, isTrusted: boolean): Failure | undefined {
  const isMasked = (text: unknown): boolean =>
    typeof text === 'string' && (isTrusted ? maskSealed(text) !== text : text.includes(MASKED));
  const why = isTrusted
    ? 'was encrypted with another SECRETS_KEY'
    : 'only a retry without a draft gets back';
  for (const [node, values] of entriesOf(args)) {
    const [parameter] = entriesOf(values).find(([, value]) => isMasked(value)) ?? [];
    const detail = `${parameter} of ${node} had a credential, which ${why}. Add it to "arguments".`;
    if (parameter !== undefined) return { type: 'result-not-kept', node, parameter, detail };
  }
  const [node] =
    [...given].find(([, one]) => one.status === 'returned' && isMasked(one.value)) ?? [];
  const detail = `The result of ${node} had a credential, which ${why}. Run that node too.`;
  return node === undefined ? undefined : { type: 'result-not-kept', node, detail };
}

function bindEarlier(
  context: RequestServices,
  target: InvocationTarget,
  request: GivenRequest,
  { past: sealed, mocks, sent }: { past: Earlier | undefined; mocks: GivenOutcomes; sent: unknown },
): Result<BoundGiven | RedundantRetry> {
  const { rerun, brought } = request;
  const dag = dagOfTarget(target);
  const isInFamily = joinsFamily(request);
  // Only a retry of the published code gets credentials back, so that no draft can read a past password.
  const isTrusted = isInFamily && brought === undefined;
  const opened = (one: PastRun): PastRun =>
    isTrusted
      ? withCredentials(one, context.invocations.masking.unseal)
      : withoutCredentials(one, true);
  const past = sealed && { ...opened(sealed), id: sealed.id };
  const retried = isRetryBy(rerun) ? past : undefined;
  if (isInFamily && retried?.related?.retryOf !== undefined && !hasRunFailed(retried))
    return succeed({ newest: retried.id });
  const before = rerun && past && givenOfRerun(rerun, past, dag, mocks);
  if (before?.ok === false) return before;
  const fitted =
    rerun && retried && before && fitTo(context, { dag, brought }, rerun, retried, before.value);
  if (fitted?.ok === false) return fitted;
  const earlier = fitted?.value.past ?? past;
  const given = new Map([...(fitted?.value.given ?? before?.value ?? []), ...mocks]);
  if (lengthOfGiven(given) > FLOW_LIMITS.checkpointLengthMax) return fail(TOO_LARGE);
  const moved = fitted && checkMovedItems(dag, fitted.value.past, fitted.value, sent);
  if (moved !== undefined) return fail(moved);
  // A partial rerun also reads arguments that a retry inherited, which `lacksArguments` does not cover.
  const isCovered = retried !== undefined || past?.related?.retryOf === undefined;
  const mayHaveStandIns = !isCovered || (past?.lacksArguments ?? true);
  const args =
    earlier === undefined ? succeed(sent) : argumentsOf(earlier, sent, dag, given, mayHaveStandIns);
  if (!args.ok) return args;
  // Once the arguments are parsed, a caller's own text may look like a value that could not be decrypted.
  const isOpen = isTrusted && maskSealed(past?.arguments ?? '') === past?.arguments;
  const masked =
    past && request.isDryRun !== true && checkMasks(isOpen ? {} : args.value, given, isTrusted);
  if (masked) return fail(masked);
  const consistency = allLevels.find((level) => level === past?.consistency);
  return succeed({
    given,
    only: rerun?.only && [...new Set(rerun.only)],
    firstRun: retried && keySourceOf(retried),
    nominalStartMs: retried?.nominalStartMs,
    family: fitted?.value.family,
    fittedTo: fitted?.value.family && context.catalog.programOf(target, brought).text,
    requestLog: retried && requestLogOf(context, dag, retried),
    keyedRequests: retried?.keyedRequests,
    related: isInFamily ? retried && relatedOfRetry(retried, request) : undefined,
    responseRules: retried && rulesOfRetry(context, retried),
    warnings: retried?.cancellationPending === true ? [AGAINST_CANCELLATION] : undefined,
    unused: fitted === undefined ? new Map() : unusedArgumentsOf(fitted.value.past, dag, given),
    arguments: args.value,
    isOfTrigger: past?.trigger !== undefined,
    consistency,
  });
}
