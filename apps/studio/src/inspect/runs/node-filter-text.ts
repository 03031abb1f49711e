/** The words for a filter by node, which links from Live set. Pure. */
import type { AddressQuery } from '../../base/address/use-address-query.ts';

export const nodeFilterNames = ['node', 'nodeHad', 'nodeMinMs'];

const verbs = new Map([
  ['error', 'failed'],
  ['hit', 'had a cache hit'],
  ['miss', 'had a cache miss'],
  ['stale', 'had a stale read'],
]);

/** `undefined` without such a filter. */
export function nodeFilterText({ node, nodeHad, nodeMinMs }: AddressQuery): string | undefined {
  if ((node ?? nodeHad ?? nodeMinMs) === undefined) return undefined;
  const conditions = [
    nodeHad && (verbs.get(nodeHad) ?? `had ${nodeHad}`),
    nodeMinMs && `took at least ${nodeMinMs} ms`,
  ].filter(Boolean);
  return `${node === undefined ? 'A node' : `The node ${node}`} ${conditions.join(' and ') || 'ran'}`;
}
