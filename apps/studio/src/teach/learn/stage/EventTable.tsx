/** The events of a story with their values at one or two levels, and the reason for the selected read. */
import type { StoryEvent } from '@stormglass/lessons';
import { Fragment, useEffect, useRef } from 'react';
import { Mark } from '../../../base/ui/Mark.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { isDifferent, MASKED_VALUE, reasonOf, type Row, valueText } from './rows.ts';
import type { Scene } from './scene.ts';
import styles from './EventTable.module.css';

interface EventTableProps {
  readonly scene: Scene;
  /** `plain`: only events and values. `full`: with numbers, levels and reasons. */
  readonly variant: 'plain' | 'full';
  readonly onEvent?: (event: number) => void;
}

interface RowProps {
  readonly scene: Scene;
  readonly row: Row;
}

/** Scrolls only the table's own box: being led must not move the page. */
function scrollToCurrent(box: HTMLElement) {
  const row = box.querySelector<HTMLElement>('tr[aria-current]');
  if (row === null) return;
  const last = box.querySelector<HTMLElement>('[aria-current] + [data-reasons]') ?? row;
  const least = last.offsetTop + last.offsetHeight + 1 - box.clientHeight;
  box.scrollTop = Math.min(Math.max(box.scrollTop, least), row.offsetTop - row.offsetHeight);
}

export function EventTable({ scene, variant, onEvent }: EventTableProps) {
  const { rows } = scene;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => scrollToCurrent(element));
    observer.observe(element);
    return () => observer.disconnect();
  }, [scene.event, scene.rows]);
  return (
    <div
      ref={box}
      className={styles['box']}
      data-variant={variant}
      data-levels={scene.stories.length}
    >
      <table aria-label="Events">
        <thead>
          <tr>
            <th scope="col">event</th>
            <th scope="col" className={styles['machine']}>
              worker
            </th>
            {scene.stories.map(({ level }) => (
              <th key={level} scope="col" className={styles['value']}>
                {levelWords(level)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Fragment key={row.head.id}>
              <tr
                aria-current={row.number === scene.event ? 'step' : undefined}
                data-later={row.number > scene.event}
                data-differs={isDifferent(row)}
              >
                <th scope="row">
                  {onEvent === undefined ? (
                    <div>
                      <EventName row={row} />
                    </div>
                  ) : (
                    <button type="button" onClick={() => onEvent(row.number)}>
                      <EventName row={row} />
                    </button>
                  )}
                </th>
                <td className={styles['machine']}>{row.head.machine}</td>
                {scene.stories.map(({ level }, side) => (
                  <Value key={level} scene={scene} row={row} side={side} />
                ))}
              </tr>
              {variant === 'full' &&
                (row.number === scene.event || row === rows.find(isDifferent)) && (
                  <Reasons scene={scene} row={row} />
                )}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function EventName({ row: { number, head, cells } }: Pick<RowProps, 'row'>) {
  return (
    <>
      <span className={styles['number']}>{number}</span>{' '}
      <span className={styles['mark']}>{head.mark && <Mark kind={head.mark} />}</span>
      <span>
        {head.text}{' '}
        {head.machine !== undefined && (
          <small className={styles['where']}>worker {head.machine}</small>
        )}
        {head.event !== undefined && cells.length === 1 && <ReplicaValues event={head.event} />}
        {head.event?.caption !== undefined && <small>{head.event.caption}</small>}
      </span>
    </>
  );
}

/** The rows that change a replica list them all. */
function ReplicaValues({ event }: { readonly event: StoryEvent }) {
  const copies = event.replicas.filter(({ key }) => key === event.key);
  if (copies.length === 0 || event.kind === 'read') return null;
  return (
    <span className={styles['replicas']}>
      {copies.map(({ machine, value }) => (
        <span key={machine} data-reached={machine === event.replica}>
          {machine} <b>{valueText(value)}</b>{' '}
        </span>
      ))}
    </span>
  );
}

function Value({ scene, row, side }: RowProps & { readonly side: number }) {
  const cell = row.cells[side];
  if (cell === undefined) return <td className={styles['value']}>does not occur</td>;
  const { event, value, outcome } = cell;
  const conflicting =
    event?.kind === 'conflict' ? scene.stories[side]?.events[event.conflictIndex ?? -1] : undefined;
  const conflictingRow = scene.rows.find(({ head }) => head.id === conflicting?.id);
  return (
    <td className={styles['value']} data-mark={cell.mark}>
      {value === MASKED_VALUE ? (
        <b role="img" aria-label="not revealed yet">
          {value}
        </b>
      ) : (
        <b>{conflictingRow === undefined ? value : `${value} to ${conflictingRow.number}`}</b>
      )}{' '}
      {outcome !== undefined && <small>{outcome}</small>}
      {side === 1 && isDifferent(row) && <span className="visually-hidden">, differs</span>}
    </td>
  );
}

function Reasons({ scene: { stories }, row }: RowProps) {
  if (!row.cells.some(reasonOf)) return null;
  return (
    <tr data-reasons>
      <td colSpan={2 + stories.length}>
        {stories.map(({ level }, side) => {
          const cell = row.cells[side];
          const reason = reasonOf(cell);
          return (
            reason !== undefined && (
              <p key={level}>
                <b>{stories.length > 1 ? `Why, at ${levelWords(level)}?` : 'Why?'}</b> {reason}{' '}
                {cell?.event?.kind === 'read' && <code>{cell.event.rule}</code>}
              </p>
            )
          );
        })}
      </td>
    </tr>
  );
}
