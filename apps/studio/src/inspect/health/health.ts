/** The health of DAGs, functions and triggers as marks, an order and a headline. Pure. */
import type { Query } from '@stormglass/client';
import type { TrafficOverview, TrafficRow } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import { refusalText } from '../../base/text/refusal-text.ts';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';

export interface HealthMark {
  readonly text: string;
  readonly tone: 'danger' | 'warning' | 'settled';
  /** Finds the marked runs. Absent if they are runs of other programs, or no runs at all. */
  readonly filter?: Query | undefined;
}

const isSampled = ({ runs, judged, untraced }: TrafficRow): boolean => judged < runs - untraced;

/** Whether the server has yet to read the row's traced runs. Their marks and calls are then unknown. */
export const isUnread = ({ runs, judged, untraced }: TrafficRow): boolean =>
  judged === 0 && runs > untraced;

/** The failed runs that nobody has retried or dismissed. */
export const openFailuresOf = ({ failed, settled = 0 }: TrafficRow): number => failed - settled;

/** A function's failed calls in DAGs, without those whose run was retried or dismissed. */
const failedCallsOf = ({ errors, failed, settledErrors = 0 }: TrafficRow): number =>
  (errors ?? failed) - failed - settledErrors;

export const callsOf = (row: TrafficRow | undefined): number => row?.calls ?? row?.runs ?? 0;

const aboutText = (isEstimate: boolean, text: string): string =>
  isEstimate ? `about ${text}` : text;

const lostText = ({ lostUpdates = 0, incomplete }: TrafficRow, noun: string): string =>
  `${incomplete === true ? 'at least ' : ''}${countText(lostUpdates, noun)}`;

const refusedOf = (row?: TrafficRow): number =>
  (row?.refused ?? []).reduce((sum, { requests }) => sum + requests, 0);

function refusedText(row: TrafficRow): string {
  const [main, ...others] = row.refused ?? [];
  const more = others.length > 0 ? `, and ${countText(others.length, 'other reason')}` : '';
  return `${refusedOf(row).toLocaleString('en')} refused: ${main ? refusalText(main) : ''}${more}`;
}

/** The worst first. */
export function marksOf(row: TrafficRow): readonly HealthMark[] {
  const { lostUpdates = 0, writeSkews = 0, repeatedRequests = 0, stale = 0, siblings = 0 } = row;
  const [failures, calls, settled] = [openFailuresOf(row), failedCallsOf(row), row.settled ?? 0];
  const marks: readonly (HealthMark | false)[] = [
    repeatedRequests > 0 && {
      text: `unaccounted requests in ${countText(repeatedRequests, 'run')}`,
      tone: 'danger',
      filter: { 'repeated-request': true },
    },
    lostUpdates > 0 && {
      text: lostText(row, 'lost update'),
      tone: 'danger',
      filter: { 'lost-update': true },
    },
    writeSkews > 0 && {
      text: `write skew in ${countText(writeSkews, 'run')}`,
      tone: 'danger',
      filter: { 'write-skew': true },
    },
    failures > 0 && {
      text: countText(failures, 'failed', 'failed'),
      tone: 'danger',
      filter: { status: 'failed', ...(settled > 0 && { retried: false, dismissed: false }) },
    },
    calls > 0 && {
      text: aboutText(row.estimated === true, countText(calls, 'failed call')),
      tone: 'warning',
    },
    refusedOf(row) > 0 && { text: refusedText(row), tone: 'warning' },
    stale > 0 && {
      text: aboutText(isSampled(row), countText(stale, 'stale read')),
      tone: 'warning',
      filter: { stale: true },
    },
    siblings > 0 && {
      text: aboutText(isSampled(row), countText(siblings, 'read of siblings', 'reads of siblings')),
      tone: 'warning',
      filter: { siblings: true },
    },
    settled > 0 && {
      text: countText(settled, 'settled failure'),
      tone: 'settled',
      filter: { status: 'failed' },
    },
    row.settledErrors !== undefined && {
      text: aboutText(row.estimated === true, countText(row.settledErrors, 'settled failed call')),
      tone: 'settled',
    },
  ];
  return marks.filter((mark) => mark !== false);
}

/**
 * The words for a row that has runs and no mark. They claim no more than was judged, and a function's calls
 * in DAGs are judged only with those DAGs.
 */
export function unmarkedText(row: TrafficRow): string {
  if (isUnread(row)) return 'checking…';
  const isJudged = row.judged === callsOf(row) && row.incomplete !== true;
  return isJudged ? 'none failed or marked' : 'none failed';
}

const harmOf = (row?: TrafficRow): number =>
  row
    ? (row.lostUpdates ?? 0) +
      (row.writeSkews ?? 0) +
      (row.repeatedRequests ?? 0) +
      openFailuresOf(row)
    : 0;
const warningsOf = (row?: TrafficRow): number =>
  (row?.stale ?? 0) + (row?.siblings ?? 0) + refusedOf(row);

/** Failures and anomalies first, then warnings, then whatever has run. Counts of runs move no row. */
export const worstFirst = (a: TrafficRow | undefined, b: TrafficRow | undefined): number =>
  harmOf(b) - harmOf(a) ||
  (b ? failedCallsOf(b) : 0) - (a ? failedCallsOf(a) : 0) ||
  Math.sign(warningsOf(b)) - Math.sign(warningsOf(a)) ||
  Math.sign(callsOf(b)) - Math.sign(callsOf(a));

export interface HealthHeadline {
  /** The DAG or function that the text is about. */
  readonly subject?: { readonly kind: 'dag' | 'function'; readonly name: string };
  readonly text: string;
}

function harmText(row: TrafficRow): string {
  if ((row.lostUpdates ?? 0) > 0) return `lost ${lostText(row, 'update')}`;
  const ofAll = `of ${countText(row.runs, 'run')}`;
  if (row.repeatedRequests !== undefined)
    return `had unaccounted requests in ${row.repeatedRequests.toLocaleString('en')} ${ofAll}`;
  if (row.writeSkews !== undefined)
    return `had write skew in ${row.writeSkews.toLocaleString('en')} ${ofAll}`;
  return row.settled === undefined
    ? `failed ${row.failed.toLocaleString('en')} ${ofAll}`
    : `has ${countText(openFailuresOf(row), 'failure')} to settle among ${countText(row.runs, 'run')}`;
}

export function headlineOf({ dags, functions, triggers }: TrafficOverview): HealthHeadline {
  // A function's calls in DAGs are counted with those DAGs.
  const rows = [
    ...dags.map((row) => ({ kind: 'dag' as const, row })),
    ...functions.map((row) => ({
      kind: 'function' as const,
      row: { ...row, errors: undefined, settledErrors: undefined },
    })),
  ];
  const [worst] = rows.toSorted((a, b) => worstFirst(a.row, b.row));
  const span = `in the ${HEALTH_SPAN}`;
  if (worst !== undefined && harmOf(worst.row) > 0) {
    const { kind, row } = worst;
    return { subject: { kind, name: row.name }, text: `${harmText(row)} ${span}` };
  }
  const runs = rows.reduce((sum, { row }) => sum + row.runs, 0);
  const refused = triggers.reduce((sum, row) => sum + refusedOf(row), 0);
  const verdict = rows.some(({ row }) => isUnread(row))
    ? 'some are still being checked'
    : rows.some(({ row }) => row.failed > 0)
      ? 'every failure is settled'
      : 'none failed';
  const ran = runs === 0 ? `No run ${span}` : `${countText(runs, 'run')} ${span}, and ${verdict}`;
  const were = refused === 1 ? 'was' : 'were';
  return { text: refused === 0 ? ran : `${ran}. ${countText(refused, 'request')} ${were} refused` };
}
