/** The top of the Live view: the worst thing in a sentence, the exact totals, and what was counted. Pure. */
import type { DagTraffic, TrafficKey } from '@stormglass/contract';
import { lostUpdateRemedy } from '../../base/text/levels.ts';
import { whyAddress } from '../../base/address/addresses.ts';
import { countText } from '../../base/text/format-amount.ts';
import {
  type Figure,
  isSampled,
  latencyText,
  readsOf,
  runsOf,
  shareText,
  slowestFromMs,
  spanText,
  tracedCountText,
} from './figures.ts';

/** A sentence in the order of its fields. */
export interface Headline {
  readonly tone: 'danger' | 'warning' | 'calm';
  readonly figure: Figure;
  /** The key or node that the sentence names, after its preposition. */
  readonly subject?: { readonly preposition: string; readonly name: string };
  readonly ending: string;
  /** The story of a lost update. */
  readonly why?: string | undefined;
  readonly remedy?: string;
  /** Keeps the figure from being misread. */
  readonly note?: string;
}

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const aboutText = (traffic: DagTraffic): string => (isSampled(traffic) ? 'About ' : '');

function lostUpdatesHeadline(traffic: DagTraffic, worst: TrafficKey): Headline {
  const { key, updates, lostUpdates, incomplete, lostUpdateRun: invocation } = worst;
  const doubt = incomplete === true ? 'At least ' : aboutText(traffic);
  const others = traffic.keys.filter((one) => one !== worst && one.lostUpdates > 0).length;
  return {
    tone: 'danger',
    figure: {
      text: `${doubt}${lostUpdates.toLocaleString('en')} of ${countText(updates, 'update')}`,
      href: runsOf(traffic, { 'lost-update': true, wrote: key }),
    },
    subject: { preposition: 'of', name: key },
    ending: `${lostUpdates === 1 ? 'was' : 'were'} lost${others > 0 ? `, and some of ${countText(others, 'other key')}` : ''}.`,
    why: invocation === undefined ? undefined : whyAddress(invocation, key),
    remedy: lostUpdateRemedy,
  };
}

const mostOf = <T>(items: readonly T[], countOf: (item: T) => number | undefined): T | undefined =>
  items
    .filter((item) => (countOf(item) ?? 0) > 0)
    .toSorted((a, b) => (countOf(b) ?? 0) - (countOf(a) ?? 0))[0];

/** The server also judges keys that are too seldom read to be listed. Only the nodes tell of those. */
function unlistedLossHeadline(traffic: DagTraffic): Headline | undefined {
  const losses = traffic.nodes.flatMap(({ lostUpdates = [] }) => lostUpdates);
  const totals = Array.from(
    Map.groupBy(losses, ({ key }) => key),
    ([key, ofKey]) => ({ key, count: ofKey.reduce((sum, { updates }) => sum + updates, 0) }),
  );
  const worst = mostOf(totals, ({ count }) => count);
  if (worst === undefined) return undefined;
  return {
    tone: 'danger',
    figure: {
      text: capitalized(tracedCountText(traffic, worst.count, 'update')),
      href: runsOf(traffic, { 'lost-update': true, wrote: worst.key }),
    },
    subject: { preposition: 'of', name: worst.key },
    ending: `${worst.count === 1 ? 'was' : 'were'} lost.`,
  };
}

function failuresHeadline(traffic: DagTraffic): Headline {
  const { runs, failed, nodes } = traffic;
  const node = mostOf(nodes, ({ errors }) => errors);
  const text = `${failed.toLocaleString('en')} of ${countText(runs, 'run')} failed`;
  const preposition = node?.errors === failed ? 'at' : 'with the most errors at';
  return {
    tone: 'danger',
    figure: { text, href: runsOf(traffic, { status: 'failed' }) },
    ...(node !== undefined && { subject: { preposition, name: node.id } }),
    ending: '.',
  };
}

/** Lost updates come before failures, because no caller is told of them. */
export function headlineOf(traffic: DagTraffic): Headline {
  const { runs, failed, judged, seconds, nodes, keys } = traffic;
  const lost = mostOf(keys, ({ lostUpdates }) => lostUpdates);
  if (lost !== undefined) return lostUpdatesHeadline(traffic, lost);
  const unlisted = unlistedLossHeadline(traffic);
  if (unlisted !== undefined) return unlisted;
  if (failed > 0) return failuresHeadline(traffic);
  if (runs === 0)
    return {
      tone: 'calm',
      figure: { text: 'No runs' },
      ending: `in the last ${spanText(seconds)}.`,
    };
  const { hits, stale, all } = readsOf(nodes);
  if (stale > 0) {
    const text = capitalized(tracedCountText(traffic, stale, 'read'));
    return {
      tone: 'warning',
      figure: { text, href: runsOf(traffic, { stale: true }) },
      ending: `${text.endsWith('s') ? 'were' : 'was'} stale.`,
      note: 'At Serializable, an attempt with a stale read is refused and runs again.',
    };
  }
  const href = runsOf(traffic);
  if (all > 0) {
    const text = `${aboutText(traffic)}${shareText(hits, all)} of the reads`;
    return { tone: 'calm', figure: { text, href }, ending: 'hit a cache.' };
  }
  return {
    tone: 'calm',
    figure: { text: countText(runs, 'run'), href },
    ending: `ended, and none failed.${judged === 0 ? ' Reads are unknown.' : ''}`,
  };
}

export function totalsOf(traffic: DagTraffic): readonly Figure[] {
  const { runs, failed, p95Ms } = traffic;
  if (runs === 0) return [];
  const failures =
    failed === 0
      ? { text: 'none failed' }
      : {
          text: `${failed.toLocaleString('en')} failed`,
          href: runsOf(traffic, { status: 'failed' }),
        };
  const totals = [{ text: countText(runs, 'run'), href: runsOf(traffic) }, failures];
  if (p95Ms === undefined) return totals;
  const href = runsOf(traffic, { minMs: slowestFromMs(p95Ms) });
  return [...totals, { text: `p95 ${latencyText(p95Ms)}`, href }];
}

/** The runs on which the figures of nodes and keys rest. */
export function basisText(traffic: DagTraffic): string {
  const { runs, judged, untraced, truncated = 0 } = traffic;
  if (runs === 0) return '';
  if (judged === 0)
    return untraced === runs
      ? 'No run is traced: nodes and keys are unknown'
      : 'No run is counted yet';
  const unknown = untraced > 0 ? `${countText(untraced, 'untraced run')} left out` : undefined;
  if (!isSampled(traffic) && truncated > 0)
    return `${countText(truncated, 'trace')} cut short: there were more reads${unknown ? `; ${unknown}` : ''}`;
  if (!isSampled(traffic)) return unknown ? `Nodes and keys: ${unknown}` : 'Every run is counted';
  const step = (runs - untraced) / judged;
  const sample = step < 1.5 ? `${shareText(1, step)} of the runs` : `1 run in ${Math.round(step)}`;
  return `Estimated from ${sample}${unknown ? `; ${unknown}` : ''}`;
}

export function silenceText({ silentMachines = [] }: DagTraffic): string | undefined {
  if (silentMachines.length === 0) return undefined;
  const names = new Intl.ListFormat('en').format(silentMachines);
  return silentMachines.length === 1
    ? `Machine ${names} is silent, so its runs may be missing.`
    : `Machines ${names} are silent, so their runs may be missing.`;
}
