/** The figures on one node of the Live view. Pure. */
import type { Query } from '@stormglass/client';
import type { DagTraffic, TrafficNode } from '@stormglass/contract';
import type { DagEdge } from '@stormglass/core';
import { runsAddress } from '../../base/address/addresses.ts';
import {
  type Figure,
  isSampled,
  latencyText,
  readsOf,
  runsOf,
  shareText,
  slowestFromMs,
  tracedCountText,
  tracedRateText,
} from './figures.ts';

/** A part of the bar of reads. */
interface ReadShare extends Figure {
  readonly kind: 'hit' | 'miss' | 'stale';
  readonly count: number;
}

export interface CalledNode {
  readonly status: 'called';
  /** Calls a second, without the unit. */
  readonly rate: Figure;
  readonly p95: Figure | undefined;
  readonly errors: Figure | undefined;
  /** Without the kinds of read that did not occur. */
  readonly bar: readonly ReadShare[];
  /** Below the bar: the hits and the stale reads. */
  readonly hits: Figure | undefined;
  readonly stale: Figure | undefined;
  readonly lost: (Figure & { readonly title: string }) | undefined;
}

export type NodeFigures =
  | CalledNode
  | { readonly status: 'idle' | 'unknown'; readonly text: string };

/** From this count on, a share takes less room. */
const LONG_COUNT = 1_000;

function lostOf(traffic: DagTraffic, { id, lostUpdates = [] }: TrafficNode): CalledNode['lost'] {
  const updates = lostUpdates.reduce((sum, update) => sum + update.updates, 0);
  if (updates === 0) return undefined;
  return {
    text: `${isSampled(traffic) ? '≈' : ''}${updates.toLocaleString('en')} lost`,
    title: `Lost updates of ${lostUpdates.map(({ key }) => key).join(', ')}`,
    href: runsOf(traffic, { 'lost-update': true, node: id }),
  };
}

export function nodeFiguresOf(traffic: DagTraffic, id: string): NodeFigures {
  const node = traffic.nodes.find((candidate) => candidate.id === id);
  if (traffic.runs === 0) return { status: 'idle', text: 'no calls' };
  if (node?.calls === undefined) return { status: 'unknown', text: 'unknown' };
  if (node.calls === 0)
    return { status: 'idle', text: traffic.judged < traffic.runs ? 'no calls seen' : 'no calls' };
  const runs = (filters?: Query) => runsOf(traffic, { node: id, ...filters });
  const { callsPerSecond = 0, errors = 0, p95Ms } = node;
  const { hits, misses, stale, all } = readsOf([node]);
  const share = (kind: ReadShare['kind'], count: number, singular: string, plural?: string) => ({
    kind,
    count,
    text: tracedCountText(traffic, count, singular, plural),
    href: runs({ nodeHad: kind }),
  });
  const bar = [
    share('hit', hits, 'hit'),
    share('miss', misses, 'miss', 'misses'),
    share('stale', stale, 'stale read'),
  ].filter(({ count }) => count > 0);
  const staleText = isSampled(traffic) || stale >= LONG_COUNT ? shareText(stale, all) : stale;
  return {
    status: 'called',
    rate: { text: tracedRateText(traffic, callsPerSecond), href: runs() },
    p95:
      p95Ms === undefined
        ? undefined
        : { text: latencyText(p95Ms), href: runs({ nodeMinMs: slowestFromMs(p95Ms) }) },
    errors:
      errors === 0
        ? undefined
        : { text: tracedCountText(traffic, errors, 'error'), href: runs({ nodeHad: 'error' }) },
    bar,
    hits:
      all === 0
        ? undefined
        : {
            text: `${shareText(hits, all)} hits`,
            href: hits === 0 ? undefined : runs({ nodeHad: 'hit' }),
          },
    stale:
      stale === 0 ? undefined : { text: `${staleText} stale`, href: runs({ nodeHad: 'stale' }) },
    lost: lostOf(traffic, node),
  };
}

/** The runs that wait at the node now. Unlike the other figures, it does not depend on the time shown. */
export function suspendedOf({ dag, nodes }: DagTraffic, id: string): Figure | undefined {
  const count = nodes.find((node) => node.id === id)?.suspended;
  if (count === undefined) return undefined;
  const href = runsAddress({ dag, status: 'suspended' });
  return { text: `${count.toLocaleString('en')} waiting`, href };
}

/** The calls along an edge, which is named by its position in the DAG. */
export function callsAlong({ edges }: DagTraffic, { from, to }: DagEdge, index: number) {
  const pair = edges.find((edge) => edge.from === from && edge.to === to);
  const { calls, callsPerSecond } =
    pair?.branches?.find((branch) => branch.index === index) ?? pair ?? {};
  return { calls, callsPerSecond };
}
