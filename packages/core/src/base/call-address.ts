/**
 * The address of a running function, as `cloud.id` returns it: executor, attempt and call. It is unique to
 * the call, so a message for one call never reaches the next on the same executor (X7).
 */
import { pathOfCallName } from './call-id.ts';
import type { ExecutorId, InvocationId, NodeId } from './ids.ts';

export interface CallPlace {
  readonly executor: ExecutorId;
  readonly invocation: InvocationId;
  readonly attempt: number;
  /** The call's path. For a node of the run's own DAG, this is the node's id. */
  readonly node: NodeId;
  /** The `name` of the call's `CallId`, if it differs from the path. */
  readonly name?: string | undefined;
}

export const callAddress = ({ executor, invocation, attempt, node, name }: CallPlace): string =>
  `${executor}#${invocation}.${attempt}.${name ?? node}`;

const PATTERN = /^(?<executor>[^#]+)#(?<invocation>[^.]+)\.(?<attempt>\d+)\.(?<node>[^.]+)$/u;

/** `undefined` if the text is not a call address. */
export const parseCallAddress = (address: string): CallPlace | undefined => {
  const { executor, invocation, attempt, node } = PATTERN.exec(address)?.groups ?? {};
  if (executor === undefined || invocation === undefined || node === undefined) return undefined;
  const place = { executor, invocation, attempt: Number(attempt), node };
  return node.includes('~') ? { ...place, node: pathOfCallName(node), name: node } : place;
};
