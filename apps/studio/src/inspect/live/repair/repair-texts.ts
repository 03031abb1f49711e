/** The repairs, their cost, and the figures before and after one, in words. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import type { Repair, UpdatePlace } from '@stormglass/functions/repair';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { warningText } from '../../../base/text/repair-words.ts';
import { isSampled, latencyText, listText } from '../figures.ts';
import { keptOf, worstLossOf } from '../updates.ts';

export function linesText({ getLine, putLine }: UpdatePlace): string {
  if (putLine === undefined) return 'its code';
  return getLine === undefined || getLine === putLine
    ? `line ${putLine}`
    : `lines ${getLine} and ${putLine}`;
}

export function repairText(
  { kind, draft, warnings }: Repair,
  place: UpdatePlace | undefined,
): string {
  const opens = `Opens ${place?.putLine === undefined ? 'the code' : `line ${place.putLine}`}, with an example.`;
  const failing = warnings.find(({ uses }) => uses === 'flush');
  if (kind === 'merge') return 'By hand, and with a new key';
  if (failing !== undefined)
    return `${warningText(failing)}${draft === undefined ? ` ${opens}` : ''}`;
  if (kind === 'serializable') return 'Changes no code';
  return draft === undefined
    ? `This code cannot be rewritten safely. ${opens}`
    : 'A run restarts if the key changed';
}

/** Whether its {@link repairText} is a warning, which must stay in view where room is short. */
export const hasCaveat = ({ kind, draft, warnings }: Repair): boolean =>
  kind !== 'merge' && (draft === undefined || warnings.some(({ uses }) => uses === 'flush'));

/** The effect of restarts on the draft's runs. */
export function costText({
  runs = 0,
  restarted = 0,
  requests,
  judged,
}: Partial<DagTraffic>): string {
  const rule = 'A run starts again if the key changes before its commit.';
  if (runs === 0 || requests === undefined) return rule;
  if (requests === 0)
    return judged === runs ? `${rule} These runs sent no request, so none went out twice.` : rule;
  const sent = `These runs made ${countText(requests, 'request')}`;
  return `${rule} ${sent}${restarted > 0 ? ', and some may have gone out twice' : ''}.`;
}

export interface Cell {
  readonly text: string;
  readonly tone?: 'danger' | 'success' | undefined;
}

const ofText = (part: number, whole: number): string =>
  `${part.toLocaleString('en')} of ${whole.toLocaleString('en')}`;

function lostCell(traffic: DagTraffic, about: string | undefined): Cell {
  const [loss, kept] = [worstLossOf(traffic), keptOf(traffic, about)];
  const doubt = isSampled(traffic) ? '≈' : '';
  if (loss !== undefined) {
    const { count, listed } = loss;
    return {
      text: doubt + (listed ? ofText(count, listed.updates) : String(count)),
      tone: 'danger',
    };
  }
  if (kept === undefined) return { text: traffic.judged === 0 ? 'unknown' : 'no updates' };
  if (kept.doubt === 'other-key') return { text: 'no updates of this key' };
  if (kept.doubt === 'unjudged' || kept.doubt === 'behind') return { text: 'none seen' };
  return { text: ofText(0, kept.count), tone: kept.doubt === undefined ? 'success' : undefined };
}

export const COMPARED_ROWS = [
  'Updates lost',
  'Runs that started again',
  'Runs that failed',
  'p95 of a run',
  'Level',
];

/** One cell for each of {@link COMPARED_ROWS}. */
export function columnOf(
  traffic: DagTraffic | undefined,
  about: string | undefined,
): readonly Cell[] {
  if (traffic === undefined || traffic.runs === 0) return COMPARED_ROWS.map(() => ({ text: '–' }));
  const { runs, restarted = 0, failed, p95Ms = 0, levels = [] } = traffic;
  return [
    lostCell(traffic, about),
    { text: ofText(restarted, runs) },
    { text: failed.toLocaleString('en'), tone: failed > 0 ? 'danger' : undefined },
    { text: latencyText(p95Ms) },
    { text: listText(levels.map(({ consistency }) => levelWords(consistency))) },
  ];
}
