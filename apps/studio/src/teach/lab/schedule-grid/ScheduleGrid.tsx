/** A schedule as cells in lanes, one column for each step. Steps count from 1. */
import { Skull } from 'lucide-react';
import { Fragment, type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { type Cell, OUTSIDE_LANE } from './cells.ts';
import { columnWidthsOf } from './column-width.ts';
import { useCellDrag } from './use-cell-drag.ts';
import styles from './ScheduleGrid.module.css';

interface ScheduleGridProps {
  readonly cells: readonly Cell[];
  readonly selected: number;
  readonly onSelect: (step: number) => void;
  readonly followed?: string | undefined;
  /** Lets cells be dragged. */
  readonly onMove?: (from: number, to: number) => void;
  /** The step whose column is tinted, through `header` too. */
  readonly decided?: number | undefined;
  /** A row above the numbers, which scrolls with them. Step 1 is the second of its columns. */
  readonly header?: ReactNode;
}

const FIRST_LANE_ROW = 3;
const isWorker = (lane: string): boolean => lane !== OUTSIDE_LANE && !lane.includes(' ');
const rankOf = (lane: string): number => (lane === OUTSIDE_LANE ? 0 : isWorker(lane) ? 1 : 2);

const describe = ({ label, values = [], isDifferent, absence }: Cell): string =>
  [
    label,
    isDifferent === true ? 'differs' : [],
    absence ?? [],
    values.map(({ key, text }) => `${key} ${text}`),
  ]
    .flat()
    .join(', ');

function CellMark({ cell: { mark, isDifferent } }: { readonly cell: Cell }) {
  if (isDifferent === true) return <span className={styles['differs']}>≠</span>;
  if (mark === 'crash') return <Skull size={13} aria-hidden />;
  return mark === undefined ? null : <Mark kind={mark} />;
}

function CellValues({
  cell,
  followed,
}: {
  readonly cell: Cell;
  readonly followed: string | undefined;
}) {
  const { detail, values = [{ key: detail, text: '' }] } = cell;
  return [...values.entries()].map(([at, { key, text }]) => (
    <code key={at} aria-hidden data-followed={key === followed}>
      <span className="ellipsis" title={`${key} ${text}`}>
        {key}
      </span>{' '}
      <span className="ellipsis">{text}</span>
    </code>
  ));
}

export function ScheduleGrid({
  cells,
  selected,
  onSelect,
  followed,
  onMove,
  decided = 0,
  header,
}: ScheduleGridProps) {
  const lanes = [...new Set(cells.map(({ lane }) => lane))].toSorted(
    (a, b) => rankOf(a) - rankOf(b) || a.localeCompare(b, 'en', { numeric: true }),
  );
  const { drag, handlersOf, cancel } = useCellDrag(onMove);
  const region = useRef<HTMLElement>(null);
  useEffect(() => {
    const cell = region.current?.querySelector<HTMLElement>(`button[data-step="${selected}"]`);
    cell?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    if (region.current?.contains(document.activeElement) === true) cell?.focus();
  }, [selected]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') cancel();
    const by = Number(event.key === 'ArrowRight') - Number(event.key === 'ArrowLeft');
    if (by === 0 || event.altKey || cells[selected + by - 1] === undefined) return;
    event.preventDefault();
    onSelect(selected + by);
  };
  const rows = `${header === undefined ? 0 : 'auto'} 34px repeat(${lanes.length || 1}, minmax(56px, 60px))`;
  const tracks = columnWidthsOf(cells).map(
    (width) => `minmax(max(var(--column-width), ${width}px), 1fr)`,
  );
  const columns = `var(--lane-name-width) ${tracks.join(' ') || '1fr'}`;
  return (
    <section ref={region} className={styles['schedule']} aria-label="Schedule">
      <div className={styles['grid']} style={{ gridTemplate: `${rows} / ${columns}` }}>
        {onMove !== undefined && cells.length > 1 && (
          <span className={styles['name']} style={{ gridRow: 2 }}>
            drag to reorder
          </span>
        )}
        {lanes.map((lane, at) => (
          <Fragment key={lane}>
            <span
              className={styles['name']}
              data-worker={isWorker(lane)}
              style={{ gridRow: FIRST_LANE_ROW + at }}
            >
              {lane}
            </span>
            <span className={styles['lane']} style={{ gridRow: FIRST_LANE_ROW + at }} />
          </Fragment>
        ))}
        {decided > 0 && <span className={styles['band']} style={{ gridColumn: decided + 1 }} />}
        {drag !== undefined && (
          <span className={styles['band']} data-target style={{ gridColumn: drag.to + 1 }} />
        )}
        <div className={styles['header']}>{header}</div>
        {cells.map((cell, at) => {
          const step = at + 1;
          const isDragged = drag?.from === step;
          return (
            <Fragment key={step}>
              <span
                className={styles['number']}
                data-selected={step === selected}
                style={{ gridColumn: step + 1 }}
                aria-hidden
              >
                {step}
              </span>
              <div
                className={styles['slot']}
                data-dragged={isDragged}
                style={{ gridColumn: step + 1, gridRow: FIRST_LANE_ROW + lanes.indexOf(cell.lane) }}
              >
                <button
                  type="button"
                  className={styles['cell']}
                  style={isDragged ? { translate: drag.offsetPx } : undefined}
                  tabIndex={step === Math.max(1, Math.min(cells.length, selected)) ? 0 : -1}
                  title={describe(cell)}
                  aria-current={step === selected ? 'step' : undefined}
                  data-step={step}
                  data-alarming={cell.isDifferent === true || step === decided}
                  data-absent={cell.absence !== undefined}
                  data-movable={onMove !== undefined}
                  onClick={() => onSelect(step)}
                  onKeyDown={onKeyDown}
                  {...handlersOf(step)}
                >
                  <span className="visually-hidden">{`Step ${step}, ${describe(cell)}`}</span>
                  <b aria-hidden>
                    <CellMark cell={cell} />
                    <span className="ellipsis">
                      {cell.name} <i>{cell.verb}</i>
                    </span>
                  </b>
                  <CellValues cell={cell} followed={followed} />
                </button>
              </div>
            </Fragment>
          );
        })}
      </div>
    </section>
  );
}
