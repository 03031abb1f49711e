/**
 * The meaning of conditions, joins, error edges, retries and nested calls (docs/internals/runs.md#flows),
 * written without the product's code. It is given the outcomes that calls had, and says which calls must have
 * been made.
 */
import { type DagEdge, type DagNode, must, type NodeId } from '@stormglass/core';
import type { ScenarioDag } from '../schedule/scenario.ts';
import { invokeIn } from '../workload/drawn-plan.ts';

export interface SeenError {
  readonly name: string;
  readonly message: string;
  readonly code?: string | undefined;
  readonly type: string;
  readonly node: NodeId;
}

export type SeenOutcome =
  | { readonly result: unknown; readonly error?: undefined }
  | { readonly result?: undefined; readonly error: SeenError };

/** `open`: the node, or one before it, has no outcome in this attempt. */
type NodeState = SeenOutcome | 'skipped' | 'open';

export interface FlowWorld {
  /** The caller's arguments. */
  readonly argumentsOf: (node: NodeId) => Readonly<Record<string, unknown>>;
  readonly requiredOf: (node: DagNode) => readonly string[];
  /** `undefined` if the call has not ended. */
  readonly call: (at: Place, values: Values) => SeenOutcome | undefined;
  /** Whether the call was made, and whether it received the response of a POST. */
  readonly hasCalled: (name: string) => boolean;
  readonly hasPosted: (name: string) => boolean;
  readonly dagOf: (name: string) => ScenarioDag | undefined;
  /** Whether one of the DAG's own nodes needs a label. */
  readonly isLabelled: (dag: string) => boolean;
  /** One of `count` failures that may each have ended a sub-DAG first. */
  readonly choose: (count: number) => number;
  readonly expect: (subject: string, got: unknown, due: unknown) => void;
  /** Names the session of a call, which continues these. */
  readonly session: (name: string, after: readonly string[]) => string;
  /** The call of this name has failed, so no write made inside it may stay. */
  readonly failed: (name: string) => void;
}

/** Ends the name of a caller's session once its callee has begun. */
export const AFTER_INVOKE = '+';

export interface PlayedFlow {
  readonly isComplete: boolean;
  /** The errors that fail the run. */
  readonly unhandled: readonly SeenError[];
  /** The sinks that have succeeded. */
  readonly results: ReadonlyMap<NodeId, unknown>;
}

const member = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

/** All expressions of the drawn flows. */
const EXPRESSIONS = new Map<string, (outcome: SeenOutcome) => unknown>([
  ['result.n', ({ result }) => member(result, 'n')],
  ['result.missing', () => undefined],
  ['result.n != null && result.n > 1', ({ result }) => Number(member(result, 'n')) > 1],
  ['result.n === 1', ({ result }) => member(result, 'n') === 1],
  ['error', ({ error }) => error],
  ['error.name', ({ error }) => error?.name],
  ["error.name == 'Busy'", ({ error }) => error?.name === 'Busy'],
  ["error.type == 'timeout'", ({ error }) => error?.type === 'timeout'],
]);

const UNCAUGHT = new Set(['unavailable', 'overloaded', 'cancelled']);

const evaluate = (text: string, outcome: SeenOutcome): unknown =>
  must(EXPRESSIONS.get(text), `the interpreter knows ${text}`)(outcome);

const isAboutError = ({ when }: DagEdge): boolean => when?.startsWith('error') === true;

function isTaken(edge: DagEdge, state: NodeState | undefined, all: readonly DagEdge[]): boolean {
  if (typeof state !== 'object' || isAboutError(edge) !== (state.error !== undefined)) return false;
  if (UNCAUGHT.has(state.error?.type ?? '')) return false;
  if (edge.when === undefined) return true;
  if (edge.when !== 'else') return Boolean(evaluate(edge.when, state));
  return !all.some(
    (other) =>
      other.from === edge.from && other.when?.startsWith('result') && isTaken(other, state, all),
  );
}

/** Whether the edges that came are too few for their node to run, whatever values they have brought. */
export function lacksEdge(incoming: readonly DagEdge[], came: readonly DagEdge[]): boolean {
  if (came.length === 0) return incoming.length > 0;
  if (incoming.some((edge) => edge.required === true && !came.includes(edge))) return true;
  const orders = incoming.filter(({ parameter }) => parameter === undefined);
  const [first, ...more] = orders.filter(({ required }) => required !== true);
  if (first === undefined || [first, ...more].some((edge) => came.includes(edge))) return false;
  return first.required !== false || more.length > 0 || orders.length === 1;
}

/** A call's name, with `~n` after each part that is retried, and its path, without. */
interface Place {
  readonly name: string;
  readonly path: string;
}

/** The state of a call, and the last sessions in it, which whatever comes after it continues. */
interface Played {
  readonly state: SeenOutcome | 'open';
  readonly last: readonly string[];
}

type Values = Readonly<Record<string, unknown>>;
type Play = (node: DagNode, at: Place, values: Values, after: readonly string[]) => Played;

const inside = ({ name, path }: Place, part: string): Place => ({
  name: name + part,
  path: path + part,
});

const errorOf = (state: NodeState | undefined): SeenError | undefined =>
  typeof state === 'object' ? state.error : undefined;

const failedWith = (type: string, { path }: Place): SeenOutcome => ({
  error: { name: type, message: '', type, node: path },
});

class Interpreter {
  readonly #world: FlowWorld;

  constructor(world: FlowWorld) {
    this.#world = world;
  }

  /** @param at absent for the run's own DAG */
  walk(
    { nodes, edges }: ScenarioDag,
    at: Place | undefined,
    argumentsOf: (node: NodeId) => Values,
    first: readonly string[],
  ): PlayedFlow & Pick<Played, 'last'> {
    const states = new Map<NodeId, NodeState>();
    const lasts = new Map<NodeId, readonly string[]>();
    const isNowTaken = (edge: DagEdge): boolean => isTaken(edge, states.get(edge.from), edges);
    const stateOf = (node: DagNode): NodeState => {
      const incoming = edges.filter(({ to }) => to === node.id);
      const after =
        incoming.length === 0
          ? first
          : [...new Set(incoming.flatMap(({ from }) => lasts.get(from) ?? []))];
      lasts.set(node.id, after);
      if (incoming.some(({ from }) => states.get(from) === 'open')) return 'open';
      const came = incoming.filter(isNowTaken);
      const isOpen = ([name, value]: [string, unknown]): boolean =>
        at === undefined ||
        (value !== undefined && incoming.every(({ parameter }) => parameter !== name));
      const given = Object.entries(argumentsOf(node.id)).filter(isOpen);
      const values = { ...node.arguments, ...Object.fromEntries(given) };
      for (const { from, parameter, value } of came.toReversed()) {
        const outcome = states.get(from);
        if (parameter === undefined || typeof outcome !== 'object') continue;
        values[parameter] =
          value === undefined ? (outcome.error ?? outcome.result) : evaluate(value, outcome);
      }
      const isLacking = (name: string): boolean =>
        !(name in values) && incoming.some(({ parameter }) => parameter === name);
      if (lacksEdge(incoming, came)) return 'skipped';
      if (this.#world.requiredOf(node).some(isLacking)) return 'skipped';
      const place = at === undefined ? { name: node.id, path: node.id } : inside(at, `/${node.id}`);
      const play =
        node.each === undefined
          ? node.repeat === undefined
            ? this.#retried
            : this.#rounds
          : this.#items;
      const played = play(node, place, values, after);
      const { state, last } = play === this.#retried ? played : this.#noted(place, played);
      lasts.set(node.id, last);
      return state;
    };
    for (const node of nodes) states.set(node.id, stateOf(node));
    const unhandled: SeenError[] = [];
    const results = new Map<NodeId, unknown>();
    for (const [id, state] of states) {
      if (typeof state !== 'object') continue;
      const outgoing = edges.filter(({ from }) => from === id);
      if (state.error === undefined) {
        if (outgoing.every(isAboutError)) results.set(id, state.result);
      } else if (outgoing.filter(isNowTaken).every(({ to }) => states.get(to) === 'skipped'))
        unhandled.push(state.error);
    }
    const last = [...new Set([...lasts.values()].flat())];
    return { isComplete: ![...states.values()].includes('open'), unhandled, results, last };
  }

  #noted({ name }: Place, played: Played): Played {
    if (errorOf(played.state) !== undefined) this.#world.failed(name);
    return played;
  }

  readonly #retried: Play = (node, { name, path }, values, first) => {
    const { retry: policy } = node;
    for (let retry = 0, after = first; ; retry += 1) {
      const at = { name: retry === 0 ? name : `${name}~${retry}`, path };
      const played = this.#once(node, at, values, after);
      const { state } = played;
      if (state === 'open' || state.error === undefined) return played;
      const holds = policy?.when === undefined || Boolean(evaluate(policy.when, state));
      if (retry >= (policy?.maxRetries ?? 0) || !holds || UNCAUGHT.has(state.error.type))
        return played;
      // A try that fails on the recorded response of an earlier one is the last.
      const mayHaveReused = retry > 0 && this.#world.hasPosted(at.name);
      if (mayHaveReused && !this.#world.hasCalled(`${name}~${retry + 1}`)) return played;
      after = played.last;
    }
  };

  readonly #once: Play = (node, at, values, after) =>
    this.#noted(
      at,
      node.dag === undefined
        ? this.#call(at, values, after)
        : this.#subDag(node.dag, at, values, after),
    );

  #call(at: Place, values: Values, after: readonly string[]): Played {
    const world = this.#world;
    const state = world.call(at, values) ?? 'open';
    const invoke = invokeIn(values['plan']);
    const own = world.session(at.name, after);
    if (invoke === undefined) return { state, last: [own] };
    const { invoke: name, plan } = invoke;
    const callee =
      world.dagOf(name) === undefined ? { id: name, function: name } : { id: name, dag: name };
    // Only the product knows whether the caller's worker has the label.
    if (
      member(state === 'open' ? undefined : state.result, 'invoked') === 'no-placement' &&
      world.isLabelled(name)
    )
      return { state, last: [own] };
    const played = this.#once(callee, inside(at, `/${name}[0]`), { plan, left: at.path }, [own]);
    if (state !== 'open' && state.error === undefined) {
      const due =
        played.state === 'open' ? 'no end' : (played.state.error?.name ?? played.state.result);
      world.expect(`${at.name} got from ${name}`, member(state.result, 'invoked'), due);
    }
    return { state, last: [world.session(`${at.name}${AFTER_INVOKE}`, played.last)] };
  }

  #subDag(name: string, at: Place, values: Values, after: readonly string[]): Played {
    const dag = must(this.#world.dagOf(name), `the scenario has ${name}`);
    const { isComplete, unhandled, results, last } = this.walk(dag, at, () => values, after);
    const error =
      unhandled.find(({ type }) => UNCAUGHT.has(type)) ??
      unhandled[this.#world.choose(unhandled.length)];
    if (error !== undefined) return { state: { error }, last };
    if (!isComplete) return { state: 'open', last };
    const sinks = dag.nodes.filter(({ id }) =>
      dag.edges.every((edge) => edge.from !== id || isAboutError(edge)),
    );
    const [only] = results.values();
    const result = results.size === 1 || sinks.length === 1 ? only : Object.fromEntries(results);
    return { state: { result }, last };
  }

  /** Drawn lists have one chain, or one for each item. */
  readonly #items: Play = (node, at, values, first) => {
    const { each = '', concurrency, continueOnError } = node;
    const list = values[each];
    if (!Array.isArray(list)) return { state: failedWith('not-a-list', at), last: first };
    const results: unknown[] = [];
    let last = first;
    let stop: Played['state'] | undefined;
    for (const [index, item] of list.entries()) {
      if (concurrency === 1 && stop !== undefined) break;
      const after = concurrency === 1 ? last : first;
      const played = this.#retried(
        node,
        inside(at, `[${index}]`),
        { ...values, [each]: item },
        after,
      );
      const { state } = played;
      const error = errorOf(state);
      last = [...last, ...played.last];
      if (state === 'open') stop ??= state;
      else if (error === undefined) results.push(state.result ?? null);
      else if (UNCAUGHT.has(error.type)) stop = state;
      else if (continueOnError === true) results.push({ error });
      else stop ??= state;
    }
    return { state: stop ?? { result: results }, last };
  };

  readonly #rounds: Play = (node, at, values, first) => {
    const { while: when, max = 0, into } = must(node.repeat, 'a repeated node');
    let [given, last] = [values, first];
    for (let round = 0; round < max; round += 1) {
      const played = this.#retried(node, inside(at, `[${round}]`), given, last);
      const { state } = played;
      if (state === 'open' || !isTaken({ from: '', to: '', when }, state, [])) return played;
      if (into !== undefined && state.error === undefined)
        given = { ...values, [into]: state.result };
      ({ last } = played);
    }
    return { state: failedWith('too-many-rounds', at), last };
  };
}

/** @param dag its nodes are in topological order, like those of the DAGs inside it */
export const playFlow = (dag: ScenarioDag, world: FlowWorld): PlayedFlow =>
  new Interpreter(world).walk(dag, undefined, world.argumentsOf, []);
