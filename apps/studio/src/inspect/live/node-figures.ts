/** The figures on one node of the Live view. Pure. */
import type { Query } from '@stormglass/client';
import type { DagTraffic, TrafficNode } from '@stormglass/contract';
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
export interface ReadShare extends Figure {
  readonly kind: 'hit' | 'miss' | 'stale';
  readonly count: number;
}

export interface CalledNode {
  readonly status: 'called';
  /** Calls a second, without the unit. */
  readonly rate: Figure;
  readonly p95: Figure | undefined;
  readonly errors: Figure;
  /** Without the kinds of read that did not occur. */
  readonly bar: readonly ReadShare[];
  /** Below the bar: the hits, and the stale reads or else the misses. */
  readonly hits: Figure | undefined;
  readonly rest: Omit<ReadShare, 'count'> | undefined;
  readonly lost: (Figure & { readonly title: string }) | undefined;
}

export type NodeFigures =
  | CalledNode
  | { readonly status: 'idle' | 'unknown'; readonly text: string };

/** From this count on, a share takes less room. */
const LONG_COUNT = 1_000;

function lostOf(traffic: DagTraffic, { id, lostUpdates = [] }: TrafficNode): CalledNode['lost'] {
  const updates = lostUpdates.reduce((sum, one) => sum + one.updates, 0);
  if (updates === 0) return undefined;
  return {
    text: `${isSampled(traffic) ? '≈' : ''}${updates.toLocaleString('en')} lost`,
    title: `Lost updates of ${lostUpdates.map(({ key }) => key).join(', ')}`,
    href: runsOf(traffic, { 'lost-update': true, node: id }),
  };
}

export function nodeFiguresOf(traffic: DagTraffic, id: string): NodeFigures {
  const node = traffic.nodes.find((one) => one.id === id);
  if (traffic.runs === 0) return { status: 'idle', text: 'no calls' };
  if (node?.calls === undefined) return { status: 'unknown', text: 'unknown' };
  const isPartial = traffic.judged < traffic.runs;
  const none = (what: string) => `no ${what}${isPartial ? ' seen' : ''}`;
  if (node.calls === 0) return { status: 'idle', text: none('calls') };
  const runs = (filters?: Query) => runsOf(traffic, { node: id, ...filters });
  const { callsPerSecond = 0, errors = 0, p95Ms } = node;
  const { hits, misses, stale, all } = readsOf([node]);
  const share = (kind: ReadShare['kind'], count: number, one: string, many?: string) => ({
    kind,
    count,
    text: tracedCountText(traffic, count, one, many),
    href: runs({ nodeHad: kind }),
  });
  const bar = [
    share('hit', hits, 'hit'),
    share('miss', misses, 'miss', 'misses'),
    share('stale', stale, 'stale read'),
  ].filter(({ count }) => count > 0);
  const rest = bar.findLast(({ kind }) => kind !== 'hit');
  const amountText = (count: number) =>
    isSampled(traffic) || count >= LONG_COUNT ? shareText(count, all) : String(count);
  return {
    status: 'called',
    rate: { text: tracedRateText(traffic, callsPerSecond), href: runs() },
    p95:
      p95Ms === undefined
        ? undefined
        : { text: latencyText(p95Ms), href: runs({ nodeMinMs: slowestFromMs(p95Ms) }) },
    errors:
      errors === 0
        ? { text: none('errors') }
        : { text: tracedCountText(traffic, errors, 'error'), href: runs({ nodeHad: 'error' }) },
    bar,
    hits:
      all === 0
        ? undefined
        : {
            text: `${shareText(hits, all)} hits`,
            href: hits === 0 ? undefined : runs({ nodeHad: 'hit' }),
          },
    rest: rest && {
      kind: rest.kind,
      text: `${amountText(rest.count)} ${rest.kind === 'stale' ? 'stale' : 'missed'}`,
      href: rest.href,
    },
    lost: lostOf(traffic, node),
  };
}

/** The runs that wait at the node now. Unlike the other figures, it does not depend on the time shown. */
export function suspendedOf({ dag, nodes }: DagTraffic, id: string): Figure | undefined {
  const count = nodes.find((one) => one.id === id)?.suspended;
  if (count === undefined) return undefined;
  const href = runsAddress({ dag, status: 'suspended' });
  return { text: `${count.toLocaleString('en')} waiting`, href };
}

const WIRE_WIDTH = { idle: 1.5, busiest: 7 };

/** The width of each edge in pixels, by its calls a second beside those of the busiest edge. */
export function wireWidthsOf({
  edges,
}: DagTraffic): (from: string, to: string, index?: number) => number {
  const rates = new Map(
    edges.flatMap(({ from, to, callsPerSecond = 0, branches = [] }) => [
      [`${from} ${to}`, callsPerSecond] as const,
      ...branches.map((one) => [`${from} ${to} ${one.index}`, one.callsPerSecond ?? 0] as const),
    ]),
  );
  const most = Math.max(Number.MIN_VALUE, ...rates.values());
  const { idle, busiest } = WIRE_WIDTH;
  return (from, to, index) => {
    const rate = rates.get(`${from} ${to} ${index}`) ?? rates.get(`${from} ${to}`) ?? 0;
    return idle + (busiest - idle) * (rate / most);
  };
}
