/** One event in the table. Arrow keys go from row to row, Enter selects, and again opens a long text. */
import type { Conflict, EventRecord } from '@stormglass/contract';
import { Maximize2 } from 'lucide-react';
import { type KeyboardEvent, memo } from 'react';
import { useDrawnText } from '../../blocks/drawn-names.ts';
import { FittedVector } from '../../clock-glyph/FittedVector.tsx';
import { eventRowOf } from './event-row.ts';
import { durationText } from '../../text/format-amount.ts';
import { LogMark } from '../marks/LogLevel.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { StateMark } from '../marks/StateMark.tsx';
import styles from './EventsPanel.module.css';

/** The entries for which the column of versions has room. */
const ENTRIES_MAX = 2;

interface EventTableRowProps {
  readonly record: EventRecord;
  readonly rowIndex: number;
  readonly afterUs: number;
  /** The time of the wait that ends with this event. `afterUs` leaves it out. */
  readonly waitedUs: number | undefined;
  readonly isSelected: boolean;
  readonly isUncommitted: boolean;
  readonly conflict: Conflict['kind'] | undefined;
  readonly isTabStop: boolean;
  readonly relation: string | undefined;
  readonly onSelect: (record: EventRecord, withShift: boolean) => void;
  readonly onOpen: (record: EventRecord) => void;
}

/** Characters that fit into the narrowest table. */
const UNCUT_LENGTH_MAX = 32;

function EventTableRowView(props: EventTableRowProps) {
  const { record, rowIndex, afterUs, isSelected, isUncommitted, isTabStop, onSelect } = props;
  const drawn = useDrawnText();
  const stored = eventRowOf(record, isUncommitted, props.conflict);
  const row = {
    ...stored,
    node: stored.node && drawn(stored.node),
    sentence: record.kind === 'log' ? stored.sentence : drawn(stored.sentence),
  };
  const level = record.kind === 'log' ? record.level : undefined;
  const isUsersText = level !== undefined || row.state === 'failed';
  const opens =
    isUsersText && (row.sentence.length > UNCUT_LENGTH_MAX || row.sentence.includes('\n'));
  const detail =
    props.waitedUs === undefined ? row.detail : `waited ${durationText(props.waitedUs)}`;
  const words = (
    <>
      {row.sentence} <span className={styles['detail']}>{detail}</span>
    </>
  );
  return (
    <tr
      aria-rowindex={rowIndex}
      aria-current={isSelected || undefined}
      tabIndex={isTabStop ? 0 : -1}
      className={styles['row']}
      data-testid="events-row"
      data-kind={record.kind}
      data-conflict={props.conflict}
      data-seq={record.seq}
      onClick={(event) => {
        onSelect(record, event.shiftKey);
      }}
      onKeyDown={(event) => {
        if (event.key === 'Enter' || event.key === ' ') {
          event.preventDefault();
          if (opens && !event.shiftKey && (isSelected || event.target !== event.currentTarget))
            props.onOpen(record);
          else onSelect(record, event.shiftKey);
        } else {
          moveFocus(event);
        }
      }}
    >
      <td className={styles['number']}>{record.seq}</td>
      <td className={styles['number']}>
        {afterUs < 0 && '−'}
        {durationText(Math.abs(afterUs))}
      </td>
      <td className={styles['node']} title={row.node}>
        {row.node}
      </td>
      <td
        className={styles['sentence']}
        data-level={level}
        title={[row.sentence, detail].join('\n')}
      >
        <span className={styles['shape']}>
          {row.mark !== undefined && <Mark kind={row.mark} />}
          {level !== undefined && <LogMark level={level} />}
          {row.state !== undefined && <StateMark status={row.state} size={12} />}
        </span>
        {opens ? (
          <button
            type="button"
            className={styles['opener']}
            tabIndex={isTabStop ? 0 : -1}
            aria-haspopup="dialog"
            onClick={(event) => {
              if (!event.shiftKey) props.onOpen(record);
            }}
          >
            <span className="ellipsis">{words}</span>
            <Maximize2 size={12} aria-hidden />
          </button>
        ) : (
          words
        )}
      </td>
      <td className={styles['key']} title={row.key}>
        {row.key}
      </td>
      <td className={styles['key']} title={row.value}>
        {row.value}
      </td>
      <td>
        {row.version !== undefined && (
          <FittedVector
            version={row.version}
            writer={row.writer}
            entriesMax={ENTRIES_MAX}
            isInline
          />
        )}
      </td>
      {props.relation !== undefined && <td>{props.relation}</td>}
    </tr>
  );
}

export const EventTableRow = memo(EventTableRowView);

function moveFocus(event: KeyboardEvent<HTMLTableRowElement>): void {
  const row = event.currentTarget;
  const next =
    event.key === 'ArrowDown'
      ? row.nextElementSibling
      : event.key === 'ArrowUp'
        ? row.previousElementSibling
        : null;
  if (!(next instanceof HTMLElement)) return;
  event.preventDefault();
  next.focus();
}
