/**
 * The step that bills customers through a drawn shape of callees, lists, rounds, branches and waits, as plain
 * data, and the DAGs of a shape. Its run fails and is retried while the customers change.
 */
import type { ConsistencyLevel, Dag, DagEdge, DagNode, Key } from '@stormglass/core';
import type { ShopPlan } from '../world/shop.ts';

/** Each shape gets some customers, and bills them itself or hands parts of them to its inner shapes. */
export type Shape = {
  /** It reads its part of the customers again, in place of taking those that it is handed. */
  readonly readsAnew?: boolean | undefined;
  /** Its node has a `retry`. A callee has no node. */
  readonly hasRetry?: boolean | undefined;
} & (
  | {
      readonly kind: 'pay';
      /** After a 5xx or no answer it throws, sends the request again, or leaves it to a further round. */
      readonly onFault: 'throw' | 'again' | 'round';
    }
  | ({ readonly kind: 'callees'; readonly isParallel: boolean } & Split & Handling)
  | ({ readonly kind: 'list'; readonly hasEachKey: boolean; readonly concurrency: number } & Split &
      Handling)
  | ({ readonly kind: 'rounds'; readonly waits: boolean } & Split)
  | { readonly kind: 'branches'; readonly isParallel: boolean; readonly inners: readonly Shape[] }
  | { readonly kind: 'wait'; readonly isFirst: boolean; readonly inner: Shape }
  /** After a failure of its inner shape it takes an error edge, or begins another round. */
  | {
      readonly kind: 'handled';
      readonly by: 'edge' | 'round' | 'pause and round';
      readonly inner: Shape;
    }
);

interface Handling {
  /** It continues after a failed callee or item, by `catch` or `continueOnError`. */
  readonly goesOn?: boolean | undefined;
}

interface Split {
  /** How many customers each callee, item or round gets. */
  readonly size: number;
  readonly inner: Shape;
}

/** The settings that the functions of a step need. */
interface Billing {
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  /** Each charge has an invoice number from `cloud.update`. */
  readonly takesNumbers?: boolean | undefined;
  /** A call first gets a token without any key, and after each charge sends a letter with its key. */
  readonly hasOtherServices?: boolean | undefined;
  /** The setting of the function that pays. */
  readonly idempotencyKeys?: 'own' | 'drawn' | undefined;
  readonly workMs: number;
}

export interface ShapeStep extends Billing, ShopPlan {
  readonly do: 'shape';
  readonly level: ConsistencyLevel;
  readonly onMismatch?: 'send' | undefined;
  readonly shape: Shape;
  /** The run's DAG has the shape as one node, or has its nodes. Or the run is the function of `callees`. */
  readonly top: 'node' | 'nodes' | 'function';
}

/** The argument `plan` of every function. */
export interface Plan {
  readonly billing: Billing;
  /** The name of the shape's DAG, unique in the scenario. */
  readonly place: string;
  readonly shape: Shape;
  /** Which of the branches the call serves. */
  readonly branch?: number | undefined;
}

export const SHAPE_FUNCTIONS = {
  due: 'findCustomers',
  pay: 'chargeCustomers',
  own: 'chargeWithOwnKeys',
  drawn: 'chargeWithDrawnKeys',
  proceed: 'goOnAfterBilling',
  callees: 'callForEach',
  split: 'splitCustomers',
  page: 'readPage',
  branch: 'takeBranch',
  pass: 'passOn',
  close: 'closeBilling',
  all: 'billAll',
  allSending: 'billAllSending',
} as const;

export const invoiceKeyOf = (name: string): Key => `~/${name}/invoices`;
/** Begins the keys that each have a {@link CommittedRequest}. */
export const committedPrefixOf = (name: string): Key => `~/${name}/sent/`;

/** A keyed request that no 4xx has refused, as its call has written it down. */
export interface CommittedRequest {
  /** With its segment. */
  readonly run: string;
  /** URL and body, without the key. */
  readonly item: string;
  readonly key: string;
  /** The name of its call, in which each part that is in its nth retry is followed by `~n`. */
  readonly call: string;
  /** Absent after a 5xx, or without an answer. */
  readonly receipt?: number | undefined;
  /** The 5xx that its call has received. */
  readonly status?: number | undefined;
}

export const innersOf = (shape: Shape): readonly Shape[] => {
  if (shape.kind === 'pay') return [];
  return shape.kind === 'branches' ? shape.inners : [shape.inner];
};

export const allShapesIn = (shape: Shape): readonly Shape[] => [
  shape,
  ...innersOf(shape).flatMap(allShapesIn),
];

export const innerPlansOf = ({ billing, place, shape }: Plan): readonly Plan[] =>
  innersOf(shape).map((inner, at) => ({ billing, place: `${place}-${at}`, shape: inner }));

export function planOfStep(step: ShapeStep): Plan {
  const { name, takesNumbers, hasOtherServices, idempotencyKeys, workMs, shape } = step;
  const billing = { name, takesNumbers, hasOtherServices, idempotencyKeys, workMs };
  return { billing, place: `${name}-0`, shape };
}

const payFunctionOf = ({ billing }: Plan): string =>
  SHAPE_FUNCTIONS[billing.idempotencyKeys ?? 'pay'];

/** The function that runs the shape; `undefined` if its DAG does. */
export function functionOf(plan: Plan): string | undefined {
  const { shape } = plan;
  if (shape.kind === 'callees') return SHAPE_FUNCTIONS.callees;
  return shape.kind === 'pay' && shape.onFault !== 'round' ? payFunctionOf(plan) : undefined;
}

type ShapeDag = Pick<Dag, 'name' | 'nodes' | 'edges' | 'onMismatch'>;

const PAUSE_MS = 20;

const callNode = (id: string, name: string, plan: Plan) => ({
  id,
  function: name,
  // A definition has JSON, which knows no `undefined`.
  arguments: { plan: JSON.parse(JSON.stringify(plan)) },
});

function nodeOf(id: string, plan: Plan): DagNode {
  const name = functionOf(plan);
  return {
    ...(name === undefined ? { id, dag: plan.place } : callNode(id, name, plan)),
    ...(plan.shape.hasRetry === true && { retry: { maxRetries: 1, delayMs: 5 } }),
  };
}

const handOver = (from: string, to: string): DagEdge => ({ from, to, parameter: 'part' });

/** The shape's own DAG first, if it has one. Each takes its customers at the port `part`. */
function ownDagsOf(plan: Plan): readonly ShapeDag[] {
  const { place: name, shape } = plan;
  const inners = innerPlansOf(plan).map((inner, at) => nodeOf(`inner${at}`, inner));
  const repeat = { while: 'result.hasMore', into: 'previous' };
  switch (shape.kind) {
    case 'callees':
      return [];
    case 'pay': {
      const nodes = [{ ...callNode('pay', payFunctionOf(plan), plan), repeat }];
      return shape.onFault === 'round' ? [{ name, nodes, edges: [] }] : [];
    }
    case 'list': {
      const { concurrency, hasEachKey, goesOn } = shape;
      const each = {
        each: 'part',
        concurrency,
        ...(hasEachKey && { eachKey: 'id' }),
        ...(goesOn === true && { continueOnError: true }),
      };
      const items = inners.map((inner) => Object.assign(inner, each));
      const nodes = [callNode('split', SHAPE_FUNCTIONS.split, plan), ...items];
      return [{ name, nodes, edges: [handOver('split', 'inner0')] }];
    }
    case 'rounds': {
      const page = callNode('page', SHAPE_FUNCTIONS.page, plan);
      const round = {
        name: `${name}-round`,
        nodes: [page, ...inners, callNode('turn', SHAPE_FUNCTIONS.pass, plan)],
        edges: [
          handOver('page', 'inner0'),
          handOver('page', 'turn'),
          { from: 'inner0', to: 'turn' },
        ],
      };
      const rounds = { ...repeat, ...(shape.waits && { waitMs: PAUSE_MS }) };
      return [
        { name, nodes: [{ id: 'round', dag: round.name, repeat: rounds }], edges: [] },
        round,
      ];
    }
    case 'branches': {
      const starts = inners.map((_, branch) =>
        callNode(`branch${branch}`, SHAPE_FUNCTIONS.branch, { ...plan, branch }),
      );
      const edges = inners.flatMap(({ id }, at) => [
        handOver(`branch${at}`, id),
        ...(at === 0 || shape.isParallel ? [] : [{ from: `inner${at - 1}`, to: `branch${at}` }]),
      ]);
      return [{ name, nodes: [...starts, ...inners], edges }];
    }
    case 'handled': {
      const pass = callNode('pass', SHAPE_FUNCTIONS.proceed, plan);
      if (shape.by === 'edge') {
        const edges = ['error', 'else'].map((when) => ({ from: 'inner0', to: 'pass', when }));
        return [{ name, nodes: [...inners, pass], edges }];
      }
      const again = {
        while: 'error',
        max: 3,
        ...(shape.by === 'pause and round' && { waitMs: PAUSE_MS }),
      };
      return [
        { name, nodes: inners.map((inner) => Object.assign(inner, { repeat: again })), edges: [] },
      ];
    }
    case 'wait': {
      const pause = { id: 'pause', wait: { timeoutMs: PAUSE_MS } };
      const [first, last] = shape.isFirst ? ['pass', 'inner0'] : ['inner0', 'pass'];
      const nodes = [callNode('pass', SHAPE_FUNCTIONS.pass, plan), pause, ...inners];
      const edges = [
        { from: first, to: 'pause' },
        { from: 'pause', to: last, when: 'timeout' },
      ];
      return [{ name, nodes, edges }];
    }
  }
}

const dagsOf = (plan: Plan): readonly ShapeDag[] => [
  ...innerPlansOf(plan).flatMap(dagsOf),
  ...ownDagsOf(plan).toReversed(),
];

/** Inner DAGs come before those that name them. */
export function shapeDagsOf(step: ShapeStep): readonly ShapeDag[] {
  const { name, onMismatch, top } = step;
  const plan = planOfStep(step);
  if (top === 'function') return dagsOf(plan);
  const [own] = top === 'nodes' ? ownDagsOf(plan) : [];
  const { nodes, edges } = own ?? { nodes: [nodeOf('work', plan)], edges: [] };
  const ids = nodes.flatMap(({ id, wait }) => (wait === undefined ? id : []));
  const takers = ids.filter((id) => !edges.some(({ to, parameter }) => to === id && parameter));
  const sinks = ids.filter((id) => !edges.some(({ from }) => from === id));
  const [due, close] = [
    callNode('due', SHAPE_FUNCTIONS.due, plan),
    callNode('close', SHAPE_FUNCTIONS.close, plan),
  ];
  const around = [
    ...takers.map((id) => handOver('due', id)),
    ...sinks.map((from) => ({ from, to: 'close' })),
  ];
  const whole = { name, onMismatch, nodes: [due, ...nodes, close], edges: [...edges, ...around] };
  return [...dagsOf(plan), whole];
}

/** Such as `rounds(3, waits) > list(1, eachKey) > pay`. */
export function describeShape(shape: Shape): string {
  const { kind, ...fields } = shape;
  const traits = Object.entries(fields).flatMap(([name, value]) => {
    if (value === true) return name;
    return typeof value === 'number' || typeof value === 'string' ? `${name} ${value}` : [];
  });
  const inners = innersOf(shape).map(describeShape);
  const inside = inners.length > 1 ? `[${inners.join(' | ')}]` : inners[0];
  return `${kind}(${traits.join(', ')})${inside === undefined ? '' : ` > ${inside}`}`;
}
