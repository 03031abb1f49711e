/**
 * The additions of this release that a machine of the last release would misread. Code that has to wait for
 * the end of a rolling upgrade asks {@link speaks} with a name of this table. After a release, delete the
 * rows: the compiler then lists their branches.
 */
const ADDITIONS = {
  'definition-fields': {
    protocol: 29,
    reason:
      'An older machine drops the fields of functions, DAGs and triggers that it does not know.',
  },
  'shared-retry-keys': {
    protocol: 29,
    reason:
      "An older machine records a failed retry under its endpoint's key, so no redelivery would run.",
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
