/**
 * Where a DAG waits: whether it has a wait at any depth, and which paths name one.
 */
import type { DagName } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagNode } from './dag.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { dagsCalledBy, withSubDags } from './sub-dags.ts';

type Nodes = Pick<DagShape, 'nodes'>;
type NodesOf = (name: DagName) => Nodes | undefined;

/** The suffix of the path of the pause before a round, as in `settle[3]:pause`. */
export const PAUSE = ':pause';

/** An entry of a wait's `cors.origins`. Sandboxed frames and local files send `null`. */
export const ORIGIN_PATTERN = /^(?:\*|null|[A-Za-z][\w+.-]*:\/\/[!-)+-.0-~]+\/?)$/u;

/** Whether one of the DAG's own nodes is a wait, or pauses between its rounds. */
const hasOwnWaits = ({ nodes }: Nodes): boolean =>
  nodes.some(({ wait, repeat }) => wait !== undefined || repeat?.waitMs !== undefined);

/** Whether a run of the DAG can be suspended. */
export const hasWaits = (dag: Nodes, dagOf: NodesOf): boolean =>
  hasOwnWaits(dag) ||
  (dag.nodes.some((node) => node.dag !== undefined) &&
    withSubDags(dagsCalledBy(dag), dagOf).values().some(hasOwnWaits));

const PART = /^(?<id>[^[]+)(?:\[(?<index>0|[1-9]\d{0,4})\])?$/u;

/** The node that a path's last part names, with the index of its item or round. */
export function nodeAtPath(
  dag: Nodes,
  path: string,
  dagOf: NodesOf,
): { readonly node: DagNode; readonly index: number | undefined } | undefined {
  let nodes: Nodes['nodes'] | undefined = dag.nodes;
  let found: ReturnType<typeof nodeAtPath>;
  for (const part of path.split('/')) {
    const { id, index: digits } = PART.exec(part)?.groups ?? {};
    const node: DagNode | undefined = nodes?.find((candidate) => candidate.id === id);
    const index = digits === undefined ? undefined : Number(digits);
    if (node === undefined || (index ?? -1) >= callsMaxOf(node)) return undefined;
    found = { node, index };
    nodes = node.dag !== undefined && isOneCall(found) ? dagOf(node.dag)?.nodes : undefined;
  }
  return found;
}

function callsMaxOf({ each, repeat }: DagNode): number {
  if (repeat !== undefined) return repeat.max ?? FLOW_LIMITS.roundsDefault;
  return each === undefined ? 0 : FLOW_LIMITS.itemsMax;
}

const isOneCall = ({ node, index }: NonNullable<ReturnType<typeof nodeAtPath>>): boolean =>
  index !== undefined || callsMaxOf(node) === 0;

/** Whether a run of the DAG can ever wait at this path. */
export function isWaitPath(dag: Nodes, path: string, dagOf: NodesOf): boolean {
  const isPause = path.endsWith(PAUSE);
  const found = nodeAtPath(dag, isPause ? path.slice(0, -PAUSE.length) : path, dagOf);
  if (found === undefined) return false;
  if (isPause) return found.node.repeat?.waitMs !== undefined && (found.index ?? 0) > 0;
  return found.node.wait !== undefined && isOneCall(found);
}

/** Whether the path names a wait inside a loop, but omits the round index of at least one loop. */
export function isRoundlessPath(dag: Nodes, path: string, dagOf: NodesOf): boolean {
  let first = '';
  for (const part of path.split('/')) {
    first += first === '' ? part : `/${part}`;
    const found = nodeAtPath(dag, first, dagOf);
    if (found?.node.repeat !== undefined && found.index === undefined) first += '[0]';
  }
  return first !== path && isWaitPath(dag, first, dagOf);
}
