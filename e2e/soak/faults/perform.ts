/**
 * The user function of a recorded run. It executes a plan and returns its observations, so the history is
 * recorded by the client, independently of the system's own events.
 */
import type { DagBody } from '@stormglass/client';

/** `label` identifies a write uniquely. */
export type Action =
  | { readonly kind: 'get' | 'siblings' | 'count'; readonly key: string }
  | { readonly kind: 'put' | 'delete' | 'add'; readonly key: string; readonly label: string };

/** The value of a put: the write's label, and the `cloud.id` of the call that made it. */
export interface TaggedValue {
  readonly write: string;
  readonly by: string;
}

export interface Observation {
  readonly action: Action;
  /** The values that `get` or `siblings` returned. */
  readonly found?: readonly TaggedValue[];
  /** The value that `count` returned; null if the key was absent. */
  readonly state?: number | null;
}

/** The observations of one call. */
export interface Performed {
  readonly node: string;
  /** The call's `cloud.id`, which differs between attempts. */
  readonly by: string;
  readonly seen: readonly Observation[];
  /** The node whose mark the call has found, and whose session it therefore continues. */
  readonly follows?: string;
}

/**
 * At `serializable`, a repeated attempt may run its calls one after another
 * (docs/internals/commits.md#validation). Its answer does not say so, and a kill may take its trace. So each
 * call of a repeated attempt puts a key of its own, and looks for that of the node before it.
 */
export interface Marks {
  readonly own: string;
  readonly previous: string | undefined;
}

export const PERFORM = 'perform';

export const performSource = `export default async function perform(
  node, plan, marks = null, left = [], right = [], cloud
) {
  const by = cloud.id
  const seen = []
  let follows
  if (marks && cloud.invocation.attempt > 1) {
    await cloud.put(marks.own, node)
    if (marks.previous) follows = await cloud.get(marks.previous)
  }
  for (const action of plan) {
    const { key, label } = action
    if (action.kind === 'put') await cloud.put(key, { write: label, by })
    else if (action.kind === 'delete') await cloud.delete(key)
    else if (action.kind === 'add') await cloud.merge(key, cloud.lattice.counter(1))
    if (action.kind === 'get') {
      const value = await cloud.get(key)
      seen.push({ action, found: value === undefined ? [] : [value] })
    } else if (action.kind === 'siblings') {
      seen.push({ action, found: await cloud.siblings(key) })
    } else if (action.kind === 'count') {
      seen.push({ action, state: (await cloud.get(key)) ?? null })
    } else seen.push({ action })
  }
  return [...left, ...right, { node, by, seen, follows }]
}
`;

const node = (id: string): { readonly id: string; readonly function: string } => ({
  id,
  function: PERFORM,
});

const link = (from: string, to: string, parameter: string) => ({
  from,
  to,
  parameter,
});

/** Chain, fan-in, fan-out with two sinks, and diamond: every shape that sessions travel along. */
export const shapes: Readonly<Record<string, DagBody>> = {
  chain: {
    nodes: ['n1', 'n2', 'n3'].map(node),
    edges: [link('n1', 'n2', 'left'), link('n2', 'n3', 'left')],
  },
  'fan-in': {
    nodes: ['n1', 'n2', 'n3'].map(node),
    edges: [link('n1', 'n3', 'left'), link('n2', 'n3', 'right')],
  },
  'fan-out': {
    nodes: ['n1', 'n2', 'n3'].map(node),
    edges: [link('n1', 'n2', 'left'), link('n1', 'n3', 'left')],
  },
  diamond: {
    nodes: ['n1', 'n2', 'n3', 'n4'].map(node),
    edges: [
      link('n1', 'n2', 'left'),
      link('n1', 'n3', 'left'),
      link('n2', 'n4', 'left'),
      link('n3', 'n4', 'right'),
    ],
  },
};
