/** A faster node is of no interest, however far it leads. */
const SLOW_US = 500_000;
/** Among fewer nodes the reader compares the times at a glance. */
const MANY_NODES = 8;

/** The node that took longest, if that is worth pointing at: it is slow, or hard to find among many. */
export function slowestOf<Node>(
  nodes: readonly Node[],
  durationUsOf: (node: Node) => number | undefined,
): Node | undefined {
  const timed = nodes.flatMap((node) => {
    const us = durationUsOf(node);
    return us === undefined ? [] : { node, us };
  });
  const [first, second] = timed.toSorted((a, b) => b.us - a.us);
  if (first === undefined || second === undefined) return undefined;
  const leads = first.us >= SLOW_US && first.us >= 2 * second.us;
  return leads || nodes.length >= MANY_NODES ? first.node : undefined;
}
