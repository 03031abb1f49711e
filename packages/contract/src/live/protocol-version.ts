/**
 * The version of everything that crosses a process border. History:
 * 1: first version.
 * 2: read rules of causal-cut, and of a version that storage still has.
 * 3: a write tells how many dependencies it has, where it does not tell them all.
 * 4: a trace says how many reads, writes and messages it leaves out.
 * 5: the cluster tells why it has more or fewer workers.
 * 6: a read tells after whom it commits.
 * 7: events show values, siblings, what a cache considered, and the order of requests.
 * 8: a new attempt and a failure name the nodes that the scheduler had heard from.
 * 9: a viewer can ask for an image, the server's time and an invocation's end; a problem has `help`.
 */
export const PROTOCOL_VERSION = 9;
