/** Hosts as people type them, and whether the outbound hosts cover one. The server has the last word. */

/** A pasted URL stands for its host and port. */
export const hostsIn = (text: string): string[] =>
  (text.match(/[^\s,]+/gu) ?? []).map((word) => word.replace(/^https?:\/\/([^/?#]+).*/iu, '$1'));

const withoutPort = (host: string): string => host.replace(/:\d+$/u, '');
const isBelow = (host: string, wildcard: string): boolean =>
  wildcard.startsWith('*.') && host.endsWith(wildcard.slice(1));

/** The hosts of a secret that no request can reach. Ports are not compared. */
export const unreachableOf = (hosts: readonly string[], outbound: readonly string[]): string[] =>
  hosts.filter((entry) => {
    const host = withoutPort(entry);
    const meets = (other: string): boolean =>
      other === host || isBelow(host, other) || isBelow(other, host);
    return !outbound.map(withoutPort).some(meets);
  });
