/** A run's time as a table of bars. */
import { ChevronRight } from 'lucide-react';
import { type CSSProperties, useState } from 'react';
import { selectNode } from '../../../base/document/selection-store.ts';
import { fetchOutcomeText } from '../../../base/text/fetch-text.ts';
import { durationText } from '../../../base/text/format-amount.ts';
import { withBreaks } from '../../../base/ui/with-breaks.tsx';
import { useDrawnText } from '../../../base/blocks/drawn-names.ts';
import type { Bar, RunTime, Span, TimeRow } from './run-time.ts';
import { type TimeScale, timeScaleOf } from './time-scale.ts';
import styles from './TimeBars.module.css';

/** With more rows than this, only the failed and the slowest call are open at first. */
const OPEN_ROWS_MAX = 12;
/** The most items, rounds or requests that a row lists. The failed and the slowest come first. */
const CHILDREN_MAX = 24;

const countOf = (rows: readonly TimeRow[]): number =>
  rows.reduce((sum, { children }) => sum + 1 + countOf(children), 0);

const slowestFirst = (a: TimeRow, b: TimeRow): number =>
  Number(a.kind === 'wait') - Number(b.kind === 'wait') || b.durationUs - a.durationUs;

function listedOf(rows: readonly TimeRow[]): readonly TimeRow[] {
  const byWeight = rows.toSorted(
    (a, b) => Number(b.hasFailed) - Number(a.hasFailed) || slowestFirst(a, b),
  );
  const listed = new Set(byWeight.slice(0, CHILDREN_MAX));
  return rows.filter((row) => listed.has(row));
}

function barText({ kind, from, to, request }: Bar): string | undefined {
  if (kind === 'pause') return `${durationText(to - from)} pause`;
  if (kind === 'wait') return durationText(to - from);
  if (request === undefined) return undefined;
  const path = URL.parse(request.url)?.pathname ?? request.url;
  return `${request.method} ${path}`;
}

function placed({ placeOf }: TimeScale, { from, to }: Span): CSSProperties {
  const left = placeOf(from);
  return { left: `${100 * left}%`, width: `${100 * (placeOf(to) - left)}%` };
}

function BarView({ bar, scale }: { readonly bar: Bar; readonly scale: TimeScale }) {
  const text = barText(bar);
  return (
    <span
      className={styles['bar']}
      style={placed(scale, bar)}
      title={bar.request === undefined ? text : `${text}\n${bar.request.url}`}
      data-kind={bar.kind}
      data-failed={bar.hasFailed === true || undefined}
      data-late={scale.placeOf(bar.to) > 0.75 || undefined}
    >
      {text !== undefined && (
        <span>
          <span>{text}</span> {bar.request && <b>{fetchOutcomeText(bar.request)}</b>}
        </span>
      )}
    </span>
  );
}

/** Scrolls the table, and leaves the page where it is. */
function reveal(row: HTMLElement | null): void {
  const list = row?.closest('[data-scrolls]');
  if (row && list) list.scrollTop = row.offsetTop - 2 * row.offsetHeight;
}

interface RowsProps {
  readonly rows: readonly TimeRow[];
  readonly depth: number;
  readonly scale: TimeScale;
  readonly isAllOpen: boolean;
  /** The row that the title names. */
  readonly named: string | undefined;
}

interface RowProps extends Omit<RowsProps, 'rows'> {
  readonly row: TimeRow;
  readonly isSlowest: boolean;
}

function Row({ row, isSlowest, ...shared }: RowProps) {
  const { depth, scale, isAllOpen, named } = shared;
  const { id, kind, hasFailed, children } = row;
  const drawn = useDrawnText();
  const label = drawn(id) === id || kind !== 'call' ? row.label : drawn(id);
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? (isAllOpen || hasFailed || isSlowest);
  const isNode = depth === 0 && (kind === 'call' || kind === 'wait');
  const listed = isOpen ? listedOf(children) : [];
  return (
    <>
      <tr
        ref={id === named ? reveal : undefined}
        data-kind={isNode ? 'node' : kind}
        data-failed={hasFailed || undefined}
        data-named={id === named || undefined}
      >
        <th scope="row" style={{ paddingLeft: 24 + 14 * depth }}>
          {children.length > 0 && (
            <button
              type="button"
              className={styles['opener']}
              aria-label={`Parts of ${drawn(id)}`}
              aria-expanded={isOpen}
              onClick={() => setChoice(!isOpen)}
            >
              <ChevronRight size={13} aria-hidden />
            </button>
          )}
          {isNode ? (
            <button
              type="button"
              aria-label={`Inspect ${drawn(id)}`}
              onClick={() => selectNode(id)}
            >
              {withBreaks(label)}
            </button>
          ) : (
            withBreaks(label)
          )}
        </th>
        <td>{durationText(row.durationUs)}</td>
        <td className={styles['track']}>
          {row.bars.map((bar) => (
            <BarView key={`${bar.kind} ${bar.from}`} bar={bar} scale={scale} />
          ))}
        </td>
      </tr>
      <Rows {...shared} rows={listed} depth={depth + 1} />
      {isOpen && listed.length < children.length && (
        <tr>
          <td colSpan={3} className={styles['more']} style={{ paddingLeft: 38 + 14 * depth }}>
            and {(children.length - listed.length).toLocaleString('en')} more, none of them slower
          </td>
        </tr>
      )}
    </>
  );
}

function Rows({ rows, ...shared }: RowsProps) {
  const [slowest] = rows.toSorted(slowestFirst);
  return rows.map((row) => <Row key={row.id} {...shared} row={row} isSlowest={row === slowest} />);
}

export function TimeBars({ time, named }: { time: RunTime; named: string | undefined }) {
  const scale = timeScaleOf(time);
  const isAllOpen = countOf(time.rows) <= OPEN_ROWS_MAX;
  return (
    <div className={styles['bars']} data-scrolls>
      <table aria-label="Where the time went">
        <thead>
          <tr>
            <th>
              <span className="visually-hidden">Part</span>
            </th>
            <th>
              <span className="visually-hidden">Duration</span>
            </th>
            <th className={styles['track']}>
              <span className="visually-hidden">When</span>
              {scale.ticks.map(({ place, text }) => (
                <i key={text} aria-hidden style={{ left: `${100 * place}%`, right: 0 }}>
                  <span>{text}</span>
                </i>
              ))}
              {scale.folds.map((fold) => (
                <i key={fold.from} aria-hidden data-fold style={placed(scale, fold)}>
                  {scale.folds.length <= 2 && <span>folded</span>}
                </i>
              ))}
            </th>
          </tr>
        </thead>
        <tbody>
          <Rows {...{ scale, isAllOpen, named }} rows={time.rows} depth={0} />
        </tbody>
      </table>
    </div>
  );
}
