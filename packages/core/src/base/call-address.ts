/**
 * The address of a running function, as `cloud.id` returns it: executor, attempt and node. It is unique to
 * the call, so a message for one call never reaches the next on the same executor (X7).
 */
import type { ExecutorId, InvocationId, NodeId } from './ids.ts';

export interface CallPlace {
  readonly executor: ExecutorId;
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly node: NodeId;
}

export const callAddress = ({ executor, invocation, attempt, node }: CallPlace): string =>
  `${executor}#${invocation}.${attempt}.${node}`;

const PATTERN = /^(?<executor>[^#]+)#(?<invocation>[^.]+)\.(?<attempt>\d+)\.(?<node>[^.]+)$/u;

/** `undefined` if the text is not a call address. */
export const parseCallAddress = (address: string): CallPlace | undefined => {
  const { executor, invocation, attempt, node } = PATTERN.exec(address)?.groups ?? {};
  if (executor === undefined || invocation === undefined || node === undefined) return undefined;
  return { executor, invocation, attempt: Number(attempt), node };
};
