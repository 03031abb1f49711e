/**
 * The additions of this release that a machine of the last release would misread. Code that has to wait for
 * the end of a rolling upgrade asks {@link speaks} with a name of this table. After a release, delete the
 * rows: the compiler then lists their branches.
 */
const ADDITIONS = {
  'answer-lost': {
    protocol: 27,
    reason: 'An older machine tells of a lost answer by a text, and not by `mayHaveSucceeded`.',
  },
  concerns: {
    protocol: 27,
    reason: 'An older controller takes no report of a succeeded run that needs a person.',
  },
  'definition-fields': {
    protocol: 27,
    reason:
      'An older machine drops the fields of functions, DAGs and triggers that it does not know.',
  },
  'early-values': {
    protocol: 27,
    reason:
      'An older storage node validates a version that is not durable yet, and an older worker ignores it.',
  },
  'index-brackets': {
    protocol: 27,
    reason: "An older machine takes the brackets in an index's field for part of a name.",
  },
  'members-time': {
    protocol: 27,
    reason:
      "An older machine follows each jump of the engine's clock at once, and reports no time.",
  },
  'next-try': {
    protocol: 27,
    reason: "An older machine does not answer a lent worker that tells of a node's next try.",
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
