/**
 * The version of the public contract, which the live stream announces as `protocol` in its `hello`.
 * HTTP routes carry their major version in the path, `/api/v1`.
 *
 * 1: first version.
 * 2: read rules for `causal-cut`, and for a version that storage still has.
 * 3: a write reports `dependencyCount` when its dependencies are truncated.
 * 4: `events.omitted` counts the reads, writes and messages that a trace leaves out.
 * 5: `plan.made` explains why workers are added or drained.
 * 6: a read reports `commitsAfter`.
 * 7: events show values, siblings, the candidates of a read, and the order of requests.
 * 8: a new attempt and a failure report `heardFrom`.
 * 9: a viewer can request an image, the server's time and an invocation's end; a problem has `help`.
 */
export const CONTRACT_VERSION = 9;

/**
 * The oldest version still served. Nothing is negotiated: the server sends current frames to every
 * client, and the client checks the `hello`. Clients of earlier versions accept only their own number.
 */
const CONTRACT_VERSION_MIN = 9;

export const isSupportedContract = (version: number): boolean =>
  version >= CONTRACT_VERSION_MIN && version <= CONTRACT_VERSION;
