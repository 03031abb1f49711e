/**
 * The version of everything that the processes of a cluster exchange: link frames, the role messages inside
 * them, and thread reports. The public contract and the records on disk have their own versions.
 *
 * A release supports every version since the previous release's. Anything that an older machine would misread
 * has a row in `additions.ts`. After a release, raise both numbers.
 */
export const PROTOCOL_VERSION = 30;

/** The version of the last release: the oldest that is accepted from a peer. */
export const PROTOCOL_VERSION_MIN = 29;

/** The reason to refuse a peer that announces this version, or `undefined` if the peer is accepted. */
export function protocolMismatch(version: number): string | undefined {
  if (version >= PROTOCOL_VERSION_MIN && version <= PROTOCOL_VERSION) return undefined;
  return `Expected protocol ${PROTOCOL_VERSION}, not ${version}`;
}
