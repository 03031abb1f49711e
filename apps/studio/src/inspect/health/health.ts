/** The health of DAGs, functions and triggers as marks, an order and a headline. Pure. */
import type { Query } from '@stormglass/client';
import type { TrafficOverview, TrafficRow } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';

export const HEALTH_SECONDS = 1_800;
export const HEALTH_SPAN = 'last 30 minutes';

export interface HealthMark {
  readonly text: string;
  readonly tone: 'danger' | 'warning';
  /** Finds the marked runs. Absent if they are runs of other programs. */
  readonly filter?: Query | undefined;
}

const isSampled = ({ runs, judged, untraced }: TrafficRow): boolean => judged < runs - untraced;

/** A function's failures include its calls in DAGs. */
const failuresOf = ({ errors, failed }: TrafficRow): number => errors ?? failed;

export const callsOf = (row: TrafficRow | undefined): number => row?.calls ?? row?.runs ?? 0;

const aboutText = (isEstimate: boolean, text: string): string =>
  isEstimate ? `about ${text}` : text;

const lostText = ({ lostUpdates = 0, incomplete }: TrafficRow, noun: string): string =>
  `${incomplete === true ? 'at least ' : ''}${countText(lostUpdates, noun)}`;

const areFailuresEstimated = (row: TrafficRow): boolean =>
  row.estimated === true && failuresOf(row) > row.failed;

/** The worst first. */
export function marksOf(row: TrafficRow): readonly HealthMark[] {
  const { lostUpdates = 0, stale = 0, siblings = 0 } = row;
  const failures = failuresOf(row);
  const marks: readonly (HealthMark | false)[] = [
    lostUpdates > 0 && {
      text: lostText(row, 'lost update'),
      tone: 'danger',
      filter: { 'lost-update': true },
    },
    failures > 0 && {
      text: aboutText(areFailuresEstimated(row), countText(failures, 'failed', 'failed')),
      tone: 'danger',
      filter: failures === row.failed ? { status: 'failed' } : undefined,
    },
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
  ];
  return marks.filter((mark) => mark !== false);
}

/** The words for a row that has runs and no mark. They claim no more than was judged. */
export const unmarkedText = (row: TrafficRow): string =>
  row.untraced > 0 || row.incomplete === true || (row.runs > 0 && row.judged === 0)
    ? 'none failed'
    : 'all well';

const harmOf = (row?: TrafficRow): number => (row ? (row.lostUpdates ?? 0) + failuresOf(row) : 0);
const warningsOf = (row?: TrafficRow): number => (row?.stale ?? 0) + (row?.siblings ?? 0);

/** Failures and lost updates first, then warnings, then whatever has run. Counts of runs move no row. */
export const worstFirst = (a: TrafficRow | undefined, b: TrafficRow | undefined): number =>
  harmOf(b) - harmOf(a) ||
  Math.sign(warningsOf(b)) - Math.sign(warningsOf(a)) ||
  Math.sign(callsOf(b)) - Math.sign(callsOf(a));

export interface HealthHeadline {
  /** The DAG or function that the text goes on about. */
  readonly subject?: { readonly kind: 'dag' | 'function'; readonly name: string };
  readonly text: string;
}

export function headlineOf({ dags, functions }: TrafficOverview): HealthHeadline {
  // A function's calls in DAGs are counted with those DAGs.
  const rows = [
    ...dags.map((row) => ({ kind: 'dag' as const, row })),
    ...functions.map((row) => ({ kind: 'function' as const, row: { ...row, errors: undefined } })),
  ];
  const [worst] = rows.toSorted((a, b) => worstFirst(a.row, b.row));
  const span = `in the ${HEALTH_SPAN}`;
  if (worst !== undefined && harmOf(worst.row) > 0) {
    const { kind, row } = worst;
    const text =
      (row.lostUpdates ?? 0) > 0
        ? `lost ${lostText(row, 'update')}`
        : `failed ${row.failed.toLocaleString('en')} of ${countText(row.runs, 'run')}`;
    return { subject: { kind, name: row.name }, text: `${text} ${span}` };
  }
  const runs = rows.reduce((sum, { row }) => sum + row.runs, 0);
  return {
    text: runs === 0 ? `No run ${span}` : `${countText(runs, 'run')} ${span}, and none failed`,
  };
}
