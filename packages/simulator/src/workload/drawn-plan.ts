/**
 * Plans: what one function of a drawn DAG does, as plain data, and the function that does it.
 */
import {
  type ConsistencyLevel,
  type Key,
  type MergeOperand,
  parseCallAddress,
} from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { type ClientStep, LABEL, type ScenarioFunction } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import {
  callId,
  fetchUrl,
  get,
  getAll,
  invoke,
  list,
  merge,
  put,
  putIfAbsent,
  query,
  RefusedRequest,
  remove,
  siblings,
  update,
  work,
} from '../world/script.ts';

/** One step of a plan. */
type Action =
  | { readonly get: Key }
  | { readonly getAll: readonly Key[] }
  | { readonly siblings: Key }
  | { readonly put: Key; readonly value: string; readonly ttlMs?: number }
  | { readonly update: Key; readonly value: string; readonly ttlMs?: number }
  | { readonly claim: Key; readonly value: string; readonly ttlMs?: number }
  | { readonly remove: Key }
  | { readonly add: Key }
  | { readonly merge: Key; readonly member: Member }
  | {
      readonly reuse: Key;
      readonly value?: string | undefined;
      readonly ttlMs?: number;
      readonly member?: Member;
    }
  | { readonly list: string; readonly limit: number; readonly after?: Key }
  /** `options` is JSON text. */
  | { readonly query: 'query' | 'count'; readonly options: string }
  | { readonly fetch: string; readonly method: string }
  /**
   * The first `calls` retries or rounds throw an error of this name here, or time out before. With `at`, only
   * that node of a sub-DAG does.
   */
  | {
      readonly fail: string;
      readonly calls: number;
      readonly afterMs?: number;
      readonly at?: string;
    }
  /** The callee's result, or the name of its error, becomes `invoked` in the caller's result. */
  | { readonly invoke: string; readonly plan: unknown }
  /** `n` falls with each round. */
  | { readonly result: { readonly n: number } }
  | { readonly workMs: number };

/** The member that a merge adds to a set, a map or a maximum. */
interface Member {
  readonly kind: 'set' | 'map' | 'max';
  readonly label: string;
  /** A map has few fields, so that merges replace each other's. */
  readonly number: number;
}

type Reuse = Extract<Action, { reuse: Key }>;

/** A key that alternates between text and a counter, or in some scenarios a set or a map. */
export const REUSED: Key = 'reused';

/** The counter of all `add` actions. */
export const COUNTER: Key = 'added';

const isAction = (value: unknown): value is Action => typeof value === 'object' && value !== null;

const actionsIn = (plan: unknown): readonly Action[] =>
  Array.isArray(plan) ? plan.flat().filter(isAction) : [];

export const invokeIn = (plan: unknown): Extract<Action, { invoke: string }> | undefined =>
  actionsIn(plan).find((action) => 'invoke' in action);

/** The plans of an invocation's nodes; none for any other step. */
export const plansOf = (step: ClientStep): readonly unknown[] =>
  (step.do === 'invoke' ? [...(step.arguments?.values() ?? [])] : []).flatMap((args) => {
    const plan = args.get('plan');
    return plan !== undefined && 'value' in plan ? [plan.value] : [];
  });

/** At `serializable`, a list is a query. */
export const queriesIn = (plan: unknown, level: ConsistencyLevel): boolean =>
  actionsIn(plan).some(
    (action) => 'query' in action || ('list' in action && level === 'serializable'),
  );

export const keysWrittenBy = (plan: unknown): readonly Key[] =>
  actionsIn(plan).flatMap((action) => {
    if ('invoke' in action) return keysWrittenBy(action.plan);
    if ('put' in action) return [action.put];
    if ('update' in action) return [action.update];
    if ('claim' in action) return [action.claim];
    if ('reuse' in action) return [action.reuse];
    return 'merge' in action ? [action.merge] : [];
  });

/** Does what its argument `plan` says. */
export const perform: ScenarioFunction = {
  name: 'perform',
  parameters: ['home', 'plan', 'left', 'right', 'given'],
  *script(_home, plan) {
    const call = yield* callId();
    const again = repetitionOf(call);
    let performed = 0;
    let invoked: unknown;
    for (const action of actionsIn(plan)) {
      if ('get' in action) yield* get(action.get);
      else if ('getAll' in action) yield* getAll(action.getAll);
      else if ('siblings' in action) yield* siblings(action.siblings);
      else if ('remove' in action) yield* remove(action.remove);
      else if ('put' in action) yield* put(action.put, `${action.value}${again}`, action.ttlMs);
      else if ('update' in action)
        yield* update(action.update, () => `${action.value}${again}`, action.ttlMs);
      else if ('claim' in action)
        yield* putIfAbsent(action.claim, `${action.value}${again}`, action.ttlMs);
      else if ('reuse' in action) yield* reuse(action, again);
      else if ('add' in action) yield* merge(action.add, { kind: 'counter', add: 1 });
      else if ('merge' in action) yield* merge(action.merge, operandOf(action.member, again));
      else if ('list' in action) yield* list(action.list, action.limit, action.after);
      else if ('query' in action) yield* query(action.query, action.options);
      else if ('fetch' in action) yield* fetchUrl(performed, action.method, action.fetch);
      else if ('fail' in action) yield* failEarlyCalls(action, call);
      else if ('invoke' in action) invoked = yield* invokeAndCatch(action, call);
      else if ('result' in action)
        return { n: action.result.n - sumOf(/\[(\d+)\]/gu, call), invoked };
      else yield* work(action.workMs);
      performed += 1;
    }
    return performed;
  },
};

export const performOnLabelled: ScenarioFunction = {
  ...perform,
  name: 'performOnLabelled',
  needs: [LABEL],
};

/** It is skipped when no edge brings it `left`. */
export const performWithLeft: ScenarioFunction = {
  ...perform,
  name: 'performWithLeft',
  required: ['left'],
};

export const retryOf = (call: string): number => Number(/~(\d+)$/u.exec(call)?.[1] ?? 0);

const pathOf = (call: string): string => parseCallAddress(call)?.node ?? '';

/** The sum of the numbers that the pattern finds in the call's name. */
function sumOf(pattern: RegExp, call: string): number {
  const { name, node = '' } = parseCallAddress(call) ?? {};
  return (name ?? node).matchAll(pattern).reduce((sum, [, number]) => sum + Number(number), 0);
}

function* invokeAndCatch(
  { invoke: name, plan }: Extract<Action, { invoke: string }>,
  call: string,
): ReturnType<typeof invoke> {
  try {
    return yield* invoke(name, { plan, left: pathOf(call) });
  } catch (error) {
    if (error instanceof RefusedRequest) return error.code;
    return error instanceof Error ? error.name : undefined;
  }
}

function* failEarlyCalls(
  { fail: name, calls, afterMs, at }: Extract<Action, { fail: string }>,
  call: string,
): ReturnType<typeof work> {
  const retry = sumOf(/[~[](\d+)/gu, call);
  if (retry >= calls || (at !== undefined && !pathOf(call).includes(`/${at}`))) return;
  if (afterMs !== undefined) yield* work(afterMs);
  throw Object.assign(new Error(`Call ${retry} was to fail.`), { name });
}

function operandOf(member: Member | undefined, again: string): MergeOperand {
  if (member === undefined) return { kind: 'counter', add: 1 };
  const { kind, label, number } = member;
  const text = JSON.stringify(`${label}${again}`);
  if (kind === 'max') return { kind, max: number };
  return kind === 'set' ? { kind, elements: [text] } : { kind, fields: [[`f${number}`, text]] };
}

/** Writes the key as text or merges into it, first deleting a value of another kind. */
function* reuse(
  { reuse: key, value, ttlMs, member }: Reuse,
  again: string,
): ReturnType<typeof put> {
  const write = (): ReturnType<typeof put> =>
    value === undefined
      ? merge(key, operandOf(member, again))
      : put(key, `${value}${again}`, ttlMs);
  try {
    yield* write();
  } catch (error) {
    if (!(error instanceof RefusedRequest) || error.code !== 'lattice-mismatch') throw error;
    yield* remove(key);
    yield* write();
  }
}

/** A suffix that keeps written values unique across attempts, retries and clients' tries. */
function repetitionOf(call: string): string {
  const place = parseCallAddress(call);
  if (place === undefined) return '';
  const { invocation, attempt } = place;
  const isFirst = attempt === 1 && stepOfTry(invocation) === invocation;
  const own = retryOf(call) === 0 ? '' : ` in retry ${retryOf(call)}`;
  const retry = /[/[]/u.test(place.node) ? ` in ${place.name ?? place.node}` : own;
  return isFirst ? retry : ` of ${invocation}.${attempt}${retry}`;
}

/** How much a plan adds to {@link COUNTER}. */
export const additionsIn = (plan: unknown): number =>
  actionsIn(plan).filter((action) => 'add' in action && action.add === COUNTER).length;

/** The keys of a scenario, repeated by weight: two or three uniform keys, or three at about zipf 1. */
export const drawKeys = (random: Random): readonly Key[] =>
  drawOne(random, [
    ['a', 'b'],
    ['a', 'b', 'c'],
    ['a', 'a', 'a', 'b', 'b', 'c'],
  ]);

/**
 * Access patterns known to expose bugs: rereading after another read, following a dependency, and
 * read-modify-write.
 */
const shapes: readonly (readonly ('get x' | 'get y' | 'put x' | 'put y' | 'work')[])[] = [
  ['get x', 'work', 'get y', 'get x'],
  ['get x', 'work', 'get y'],
  ['get y', 'get x'],
  ['get x'],
  ['get x', 'put y'],
  ['get y', 'put x'],
  ['get x', 'put x'],
  ['put x', 'put y'],
  ['put x', 'get x', 'put y'],
];

export interface PlanStyle {
  /** Keys, repeated by weight. */
  readonly keys: readonly Key[];
  /** The share of plans that use a key which is deleted and reused for another lattice kind. */
  readonly reuseShare?: number | undefined;
  /** Whether half of the puts expire. */
  readonly expires?: boolean | undefined;
  /** Plans also merge into keys of these kinds, which are named after them, and read them. */
  readonly mergedKinds?: readonly Member['kind'][] | undefined;
}

const REUSE_SHARE = 0.2;

/** All written values are unique, so a value identifies its write. */
export function drawPlan(
  random: Random,
  { keys, reuseShare = REUSE_SHARE, expires = false, mergedKinds }: PlanStyle,
  label: string,
): readonly Action[] {
  const reused = drawReuse(random.fork(`reuse ${label}`), reuseShare, label);
  const plan = drawChance(random, 0.5)
    ? drawShaped(random, keys, label)
    : drawFree(random, keys, label);
  const both = [...reused, ...plan];
  const whole = expires ? withExpiries(random.fork(`expiries ${label}`), both) : both;
  if (mergedKinds === undefined) return whole;
  return withMerges(random.fork(`merges ${label}`), whole, mergedKinds, label);
}

/** The kinds for {@link PlanStyle.mergedKinds}: few, so that the merges into one key are many. */
export const drawMergedKinds = (random: Random): readonly Member['kind'][] =>
  drawOne(random, [['set'], ['map'], ['set', 'map'], ['set', 'max']]);

/** Adds merges and reads at random places, and gives the reused key the first kind in place of a counter. */
function withMerges(
  random: Random,
  plan: readonly Action[],
  kinds: readonly Member['kind'][],
  label: string,
): readonly Action[] {
  const memberOf = (kind: Member['kind'], index: number): Member => ({
    kind,
    label: `${label}.m${index}`,
    number: drawInteger(random, { min: 1, max: 12 }),
  });
  const [reusedKind = 'set'] = kinds;
  const actions = plan.map((action): Action =>
    'reuse' in action ? { ...action, member: memberOf(reusedKind, 0) } : action,
  );
  for (let index = drawInteger(random, { min: 0, max: 3 }); index > 0; index -= 1) {
    const kind = drawOne(random, kinds);
    const action = drawOne<Action>(random, [
      { get: kind },
      { get: kind },
      { merge: kind, member: memberOf(kind, index) },
      { merge: kind, member: memberOf(kind, index) },
      { reuse: REUSED, member: memberOf(reusedKind, index) },
    ]);
    actions.splice(drawInteger(random, { min: 0, max: actions.length }), 0, action);
  }
  return actions;
}

/** Some scenarios are about expiry. */
export const drawExpires = (random: Random): boolean => drawChance(random.fork('expires'), 0.2);

/** From over before the commit to longer than most faults, and all over when the cluster is at rest. */
const TTLS_MS = [1, 5, 20, 60, 200, 800];

const withExpiries = (random: Random, plan: readonly Action[]): readonly Action[] =>
  plan.map((action) =>
    ('put' in action || ('reuse' in action && action.value !== undefined)) &&
    drawChance(random, 0.5)
      ? { ...action, ttlMs: drawOne(random, TTLS_MS) }
      : action,
  );

function drawReuse(random: Random, share: number, label: string): readonly Action[] {
  if (!drawChance(random, share)) return [];
  return drawOne<readonly Action[]>(random, [
    [{ get: REUSED }],
    [{ remove: REUSED }],
    [{ reuse: REUSED }],
    [{ reuse: REUSED }, { get: REUSED }],
    [{ get: REUSED }, { reuse: REUSED, value: `${label}.reused` }],
    [{ reuse: REUSED, value: `${label}.reused` }, { get: REUSED }],
  ]);
}

function drawShaped(random: Random, keys: readonly Key[], label: string): readonly Action[] {
  const keyOf = new Map([
    ['x', drawOne(random, keys)],
    ['y', drawOne(random, keys)],
  ]);
  return drawOne(random, shapes).map((step, index): Action => {
    const [what, which = ''] = step.split(' ');
    const key = keyOf.get(which);
    if (key === undefined) return { workMs: drawInteger(random, { min: 1, max: 60 }) };
    return what === 'get' ? { get: key } : { put: key, value: `${label}.${index}` };
  });
}

/** One client's plan on a contended key: mostly read-modify-write, with variations. */
export function drawTurn(
  random: Random,
  { key, keys, expires = false }: PlanStyle & { readonly key: Key },
  label: string,
): readonly Action[] {
  const turn: readonly Action[] = [{ get: key }, { put: key, value: label }];
  const plan = drawOne<readonly Action[]>(random, [
    turn,
    turn,
    turn,
    [{ get: drawOne(random, keys) }, ...turn],
    [...turn, { get: drawOne(random, keys) }],
    [
      { get: key },
      { workMs: drawInteger(random, { min: 1, max: 20 }) },
      { put: key, value: label },
    ],
    [{ get: key }],
    [{ put: key, value: label }],
    [{ put: key, value: label }, { get: key }],
    [...turn, { put: drawOne(random, keys), value: `${label}.more` }],
  ]);
  return expires ? withExpiries(random.fork(`expiries ${label}`), plan) : plan;
}

function drawFree(random: Random, keys: readonly Key[], label: string): readonly Action[] {
  const count = drawInteger(random, { min: 1, max: 4 });
  return Array.from({ length: count }, (_, index): Action => {
    const kind = random.next();
    if (kind < 0.4) return { get: drawOne(random, keys) };
    if (kind < 0.48) return { getAll: [drawOne(random, keys), drawOne(random, keys)] };
    if (kind < 0.52) return { siblings: drawOne(random, keys) };
    if (kind < 0.76) return { put: drawOne(random, keys), value: `${label}.${index}` };
    if (kind < 0.8) return { remove: drawOne(random, keys) };
    if (kind < 0.9) return { add: COUNTER };
    return { workMs: drawInteger(random, { min: 1, max: 20 }) };
  });
}
