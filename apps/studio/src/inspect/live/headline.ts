/** The top of the Live view: the worst thing in a sentence, the exact totals, and what was counted. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import { manualAddress, whyAddress } from '../../base/address/addresses.ts';
import { countText } from '../../base/text/format-amount.ts';
import { capital } from '../../base/text/phrases.ts';
import {
  atLevelsText,
  type Counted,
  type Figure,
  listText,
  mostOf,
  isSampled,
  latencyText,
  readsOf,
  runsOf,
  shareText,
  slowestFromMs,
  spanText,
  tracedCountText,
} from './figures.ts';
import { type Kept, keptOf, type Loss, worstLossOf } from './updates.ts';

/** A sentence in the order of its fields. */
export interface Headline {
  readonly tone: 'danger' | 'warning' | 'calm' | 'success';
  readonly figure: Figure;
  /** The key or node that the sentence names, after its preposition. */
  readonly subject?: { readonly preposition: string; readonly name: string };
  readonly ending: string;
  /** The story of a lost update. */
  readonly why?: string | undefined;
  /** Keeps the figure from being misread. */
  readonly note?: string | undefined;
}

const aboutText = (traffic: DagTraffic): string => (isSampled(traffic) ? 'About ' : '');

const WHOSE = { all: '', draft: ' of the draft', newest: ' of the published version' };

/** ` at Causal`, or ` with the draft, at Causal`. */
function whereText(traffic: Counted): string {
  const levels = atLevelsText(traffic);
  return traffic.of === 'draft' ? ` with the draft${levels && `,${levels}`}` : levels;
}

function lossHeadline(traffic: Counted, { key, count, listed }: Loss): Headline {
  const doubt = listed?.incomplete === true ? 'At least ' : aboutText(traffic);
  const others = traffic.keys.filter((other) => other !== listed && other.lostUpdates > 0).length;
  const more = others > 0 ? ` ${countText(others, 'other key')} lost updates too.` : '';
  return {
    tone: 'danger',
    figure: {
      text: listed
        ? `${doubt}${count.toLocaleString('en')} of ${countText(listed.updates, 'update')}`
        : capital(tracedCountText(traffic, count, 'update')),
      href: runsOf(traffic, { 'lost-update': true, wrote: key }),
    },
    subject: { preposition: 'of', name: key },
    ending: `${count === 1 ? 'was' : 'were'} lost${whereText(traffic)}.${more}`,
    why: listed?.lostUpdateRun === undefined ? undefined : whyAddress(listed.lostUpdateRun, key),
  };
}

const DOUBTS = {
  failed: undefined,
  unjudged: 'Not every run is judged, so the other runs may have lost updates.',
  behind: 'Judging has fallen behind. The verdict comes once it keeps up, or the traffic ends.',
  'no-overlap':
    'No two of these runs overlapped, so that proves nothing. Send traffic with several callers.',
};

function otherKeyText(about: string, noun: Kept['noun']): string {
  const advice =
    noun === 'merge' ? ' If these merges replace that key, check the code that reads it.' : '';
  return `No update of ${about} was seen, so that proves nothing about it.${advice}`;
}

function keptHeadline(traffic: Counted, { key, count, noun, doubt }: Kept, about = ''): Headline {
  const href = runsOf(traffic, { wrote: key });
  const subject = { preposition: 'of', name: key };
  const changes = tracedCountText(traffic, count, noun);
  if (doubt !== undefined) {
    const figure = { text: `No loss was seen in ${changes}`, href };
    return {
      tone: 'calm',
      figure,
      subject,
      ending: `${whereText(traffic).trim()}.`,
      note: doubt === 'other-key' ? otherKeyText(about, noun) : DOUBTS[doubt],
    };
  }
  const { stale } = readsOf(traffic.nodes);
  return {
    tone: 'success',
    figure: { text: `None of ${changes}`, href },
    subject,
    ending: `was lost${whereText(traffic)}.`,
    note:
      stale > 0
        ? `${countText(stale, 'read')} ${stale === 1 ? 'was' : 'were'} stale.${traffic.restarted ? ' That includes those of attempts that started again.' : ''}`
        : undefined,
  };
}

function noRunsHeadline({ of, seconds, lostBefore }: Counted): Headline {
  const ending =
    of === 'draft'
      ? 'of the draft yet.'
      : of === 'newest' && lostBefore !== undefined
        ? 'since the last change.'
        : `in the last ${spanText(seconds)}.`;
  return { tone: 'calm', figure: { text: 'No runs' }, ending };
}

const repeatsHeadline = (traffic: Counted, count: number): Headline => ({
  tone: 'danger',
  figure: {
    text: `${count.toLocaleString('en')} of ${countText(traffic.runs, 'run')}`,
    href: runsOf(traffic, { 'repeated-request': true }),
  },
  ending: 'had an unaccounted request.',
  note: 'A service may have acted twice, or without a record. The log of each run names the host and the remedies.',
});

function failuresHeadline(traffic: Counted): Headline {
  const { runs, failed, settled = 0, nodes } = traffic;
  const node = mostOf(nodes, ({ errors }) => errors);
  const text = `${failed.toLocaleString('en')} of ${countText(runs, 'run')}${traffic.of === 'draft' ? WHOSE.draft : ''} failed`;
  const preposition = node?.errors === failed ? 'at' : 'with the most errors at';
  return {
    tone: settled < failed ? 'danger' : 'calm',
    figure: { text, href: runsOf(traffic, { status: 'failed' }) },
    ...(settled > 0 && {
      note: `Retried or dismissed since: ${settled < failed ? settled.toLocaleString('en') : 'all'} of them.`,
    }),
    ...(node !== undefined && { subject: { preposition, name: node.id } }),
    ending: '.',
  };
}

const REFUSALS_ADDRESS = `${manualAddress('reference/errors')}#overloaded`;

function refusalsHeadline({ runs }: Counted, refused: number): Headline {
  return {
    tone: 'warning',
    figure: {
      text: `${refused.toLocaleString('en')} of ${countText(runs + refused, 'call')}`,
      href: REFUSALS_ADDRESS,
    },
    ending: `${refused === 1 ? 'was' : 'were'} refused.`,
    note: 'The server had no room, or a limit was reached. A refused call did nothing, and leaves no run.',
  };
}

/**
 * Lost updates and repeated requests come before failures, because no caller is notified of them.
 * @param about the key whose loss a draft or a new version may have repaired
 */
export function headlineOf(traffic: Counted, about?: string): Headline {
  const { runs, failed, judged, nodes } = traffic;
  const loss = worstLossOf(traffic);
  if (loss !== undefined) return lossHeadline(traffic, loss);
  if (traffic.repeatedRequests !== undefined)
    return repeatsHeadline(traffic, traffic.repeatedRequests);
  if (failed > 0) return failuresHeadline(traffic);
  const kept = keptOf(traffic, about);
  // A verdict on a repair is what its reader waits for. The totals count the refused calls.
  if (traffic.refused !== undefined && (traffic.of === undefined || kept === undefined))
    return refusalsHeadline(traffic, traffic.refused);
  if (runs === 0) return noRunsHeadline(traffic);
  const isVerdictDue = traffic.of !== undefined || kept?.doubt === 'behind';
  if (kept !== undefined && (kept.doubt === undefined || isVerdictDue))
    return keptHeadline(traffic, kept, about);
  if (traffic.of === 'draft' && about !== undefined && judged > 0)
    return {
      tone: 'calm',
      figure: { text: `${countText(runs, 'run')} of the draft`, href: runsOf(traffic) },
      ending: 'ended, and none failed.',
      note: 'No run was seen to change a key that it reads, so there is nothing to judge.',
    };
  const { hits, stale, all } = readsOf(nodes);
  if (stale > 0) {
    const text = capital(tracedCountText(traffic, stale, 'read'));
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

/** @param hasLevels the headline has not named them */
export function totalsOf(traffic: Counted, hasLevels = true): readonly Figure[] {
  const { runs, failed, settled, restarted = 0, p95Ms } = traffic;
  const { lockWaits = 0 } = traffic.contention ?? {};
  if (runs === 0) return [];
  const failures =
    failed === 0
      ? { text: 'none failed' }
      : {
          text: `${failed.toLocaleString('en')} failed${settled === undefined ? '' : ` (${settled.toLocaleString('en')} settled)`}`,
          href: runsOf(traffic, { status: 'failed' }),
        };
  const totals = [
    {
      text: countText(runs, 'run') + (hasLevels ? atLevelsText(traffic) : ''),
      href: runsOf(traffic),
    },
    failures,
    ...(restarted > 0 ? [{ text: `${restarted.toLocaleString('en')} restarted` }] : []),
    ...(lockWaits > 0 ? [{ text: tracedCountText(traffic, lockWaits, 'lock wait') }] : []),
    ...(traffic.refused === undefined
      ? []
      : [
          {
            text: `${countText(traffic.refused, 'call')} refused`,
            href: REFUSALS_ADDRESS,
            part: 'refused',
          },
        ]),
  ];
  if (p95Ms === undefined) return totals;
  const href = runsOf(traffic, { minWorkMs: slowestFromMs(p95Ms) });
  return [...totals, { text: `p95 ${latencyText(p95Ms)}`, href }];
}

/** Names the key at which runs restart or wait for each other. */
export function contentionText({ contention }: DagTraffic): string | undefined {
  if (contention === undefined) return undefined;
  const key = JSON.stringify(contention.key);
  return contention.isOnlyRead === true
    ? `Runs take turns at ${key}, which they only read. Read it with cloud.get(${key}, { shared: true }).`
    : `Runs compete for ${key}.`;
}

/** The runs on which the figures of nodes and keys rest. */
export function basisText(traffic: Counted): string {
  const { runs, judged, untraced, truncated = 0 } = traffic;
  if (runs === 0) return '';
  if (judged === 0)
    return untraced === runs
      ? 'No run is traced: nodes and keys are unknown'
      : 'No run is counted yet';
  if (traffic.isBehind === true) return 'The newest runs are counted late';
  const unknown = untraced > 0 ? `${countText(untraced, 'untraced run')} left out` : undefined;
  if (!isSampled(traffic) && truncated > 0)
    return `${countText(truncated, 'trace')} cut short: there were more reads${unknown ? `; ${unknown}` : ''}`;
  if (!isSampled(traffic))
    return unknown
      ? `Nodes and keys: ${unknown}`
      : `Every run${WHOSE[traffic.of ?? 'all']} is counted`;
  const step = (runs - untraced) / judged;
  const sample = step < 1.5 ? `${shareText(1, step)} of the runs` : `1 run in ${Math.round(step)}`;
  return `Estimated from ${sample}${unknown ? `; ${unknown}` : ''}`;
}

export function silenceText({ silentMachines = [] }: DagTraffic): string | undefined {
  if (silentMachines.length === 0) return undefined;
  const names = listText(silentMachines);
  return silentMachines.length === 1
    ? `Machine ${names} is silent, so its runs may be missing.`
    : `Machines ${names} are silent, so their runs may be missing.`;
}
