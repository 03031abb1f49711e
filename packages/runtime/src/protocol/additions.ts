/**
 * The additions of this release that a machine of the last release would misread. Code that has to wait for
 * the end of a rolling upgrade asks {@link speaks} with a name of this table. After a release, delete the
 * rows: the compiler then lists their branches.
 */
const ADDITIONS = {
  receipts: {
    protocol: 28,
    reason:
      'An older worker collects no receipts, so its answered requests would seem unaccounted for.',
  },
  'definition-fields': {
    protocol: 28,
    reason:
      'An older machine drops the fields of functions, DAGs and triggers that it does not know.',
  },
  'node-definitions': {
    protocol: 28,
    reason:
      'An older machine drops `isOnlyForNodes`, so `cloud.invoke` of a retry would miss a deploy.',
  },
  pings: {
    protocol: 28,
    reason: 'An older machine does not answer `machine.ping`, which would count as a stall.',
  },
  'run-names': {
    protocol: 28,
    reason:
      'An older machine does not know `storage.find-notes-end`, and gives an early value to no round.',
  },
  'shared-time': {
    protocol: 28,
    reason: 'An older machine does not know the message `machine.time`.',
  },
  'session-events': {
    protocol: 28,
    reason:
      'An older machine knows no `cache.refused`, and misreads a run line whose read has `raised`.',
  },
} as const satisfies Record<string, { readonly protocol: number; readonly reason: string }>;

export type Addition = keyof typeof ADDITIONS;

/**
 * Whether every machine that is in the cluster, or may come back to it, knows the addition. It turns true
 * once, on each machine and worker at its own moment, so a receiver must not depend on it.
 *
 * @param clusterProtocol from `Ports.clusterProtocol`, or from the view of the machines; none without an
 * engine
 */
export const speaks = (name: Addition, clusterProtocol: number | undefined): boolean =>
  clusterProtocol === undefined || clusterProtocol >= ADDITIONS[name].protocol;
