/**
 * Lists the protocol additions of this release that a machine running the previous release would misread.
 * Code that must wait for the end of a rolling upgrade calls {@link speaks} with a name from this table.
 * After a release, delete the rows, and the compiler will point out the branches that use them.
 */
const ADDITIONS = {
  'definition-fields': {
    protocol: 30,
    reason:
      'An older machine drops the fields of functions, DAGs and triggers that it does not know.',
  },
  'default-level': {
    protocol: 30,
    reason:
      'An older machine runs at lww by default, so the level of a run would depend on the load balancer.',
  },
  'sealed-credentials': {
    protocol: 30,
    reason: 'An older controller would give a function the encrypted form of a credential.',
  },
  replay: {
    protocol: 30,
    reason: "An older worker would run a replay as a dry run, on today's keys.",
  },
} as const satisfies Record<string, { readonly protocol: number; readonly reason: string }>;

export type Addition = keyof typeof ADDITIONS;

/**
 * Whether every machine that is in the cluster, or may rejoin it, supports the addition. The result changes
 * from false to true once, at a different moment on each machine and worker, so a receiver must not depend on
 * it.
 * @param clusterProtocol from `Ports.clusterProtocol` or the view of the machines; `undefined` on a single
 * server
 */
export const speaks = (name: Addition, clusterProtocol: number | undefined): boolean =>
  clusterProtocol === undefined || clusterProtocol >= ADDITIONS[name].protocol;
