/**
 * A run's events as a virtualised, filterable table. It is the accessible form of the canvas and the lanes.
 */
import { type EventRecord, foldedWaitsOf, type NodeRun, waitedUsAt } from '@stormglass/contract';
import { type NodeId, topNodeOf } from '@stormglass/core';
import { useDeferredValue, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { RunConflicts } from '../../backend/run-conflicts.ts';
import { Button } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { type Choice, Select } from '../../ui/Select.tsx';
import { EventDialog } from './EventDialog.tsx';
import { EventTableRow } from './EventTableRow.tsx';
import { eventRowOf, housekeepingWords, isHousekeeping } from './event-row.ts';
import { type EventGroup, wordsOf } from '../../text/event-words.ts';
import { searchEvents } from './event-search.ts';
import { countText } from '../../text/format-amount.ts';
import { EVENT_ROW_HEIGHT, useRowWindow } from './use-row-window.ts';
import styles from './EventsPanel.module.css';

type Filter = EventGroup | 'main' | 'all';

const kindChoices: readonly Choice<Filter>[] = [
  { id: 'main', label: 'What happened' },
  { id: 'all', label: 'All kinds' },
  { id: 'reads', label: 'Reads' },
  { id: 'writes', label: 'Writes' },
  { id: 'functions', label: 'Functions' },
  { id: 'caches', label: 'Caches' },
  { id: 'logs', label: 'Logs and messages' },
  { id: 'requests', label: 'Requests' },
  { id: 'run', label: 'Run' },
];

interface EventsTableProps {
  readonly records: readonly EventRecord[];
  readonly nodes: ReadonlyMap<NodeId, NodeRun>;
  readonly invocation: string | undefined;
  /** Why there are no records. */
  readonly missing?: string | undefined;
  readonly startedAt: number | undefined;
  readonly isRunning?: boolean;
  readonly selectedSeq: number | undefined;
  readonly selectedNode?: NodeId | undefined;
  readonly conflicts: RunConflicts['kinds'];
  /** While comparing: an event's causal relation to event A. */
  readonly relationOf?: ((record: EventRecord) => string) | undefined;
  readonly onSelect: (record: EventRecord, withShift: boolean) => void;
}

export function EventsTable(props: EventsTableProps) {
  const { records, nodes, invocation, missing, selectedSeq, selectedNode, relationOf } = props;
  const { startedAt = records[0]?.at ?? 0, isRunning = false, conflicts } = props;
  const [group, setGroup] = useState<Filter>('main');
  const [isOnlyNode, setIsOnlyNode] = useState(false);
  const node = isOnlyNode ? selectedNode : undefined;
  const [typed, setTyped] = useState('');
  const query = useDeferredValue(typed);
  const [opened, setOpened] = useState<EventRecord>();
  const found = useMemo(() => searchEvents(records, query, conflicts), [records, query, conflicts]);
  const waits = useMemo(() => foldedWaitsOf(records), [records]);
  const shown = useMemo(() => filtered(found, group, node), [found, group, node]);
  const leftOut = useMemo(() => (group === 'main' ? housekeepingWords(found) : ''), [found, group]);
  const { first, last, scrollRef, onScroll, reveal } = useRowWindow(
    `${invocation ?? ''} ${group} ${query}`,
    shown.length,
    isRunning,
  );

  const showSelected = useEffectEvent((seq: number) => {
    const index = shown.findIndex((record) => record.seq === seq);
    if (index !== -1) reveal(index);
  });
  useEffect(() => {
    if (selectedSeq !== undefined) showSelected(selectedSeq);
  }, [selectedSeq]);

  const rows = shown.slice(first, last);
  const tabStop = rows.find(({ seq }) => seq === selectedSeq) ?? rows[0];

  return (
    <section aria-label="Events of the run" className={styles['panel']}>
      <div className={styles['bar']}>
        <Select
          label="Kind of event"
          isLabelHidden
          size="small"
          choices={kindChoices}
          value={group}
          onChange={setGroup}
          data-testid="events-kind"
        />
        <div className={styles['search']}>
          <Field
            label="Search the events"
            isLabelHidden
            type="search"
            placeholder="Search"
            value={typed}
            onChange={setTyped}
          />
        </div>
        {selectedNode !== undefined && (
          <Button
            size="small"
            variant={node === undefined ? 'plain' : 'outline'}
            aria-pressed={node !== undefined}
            onPress={() => {
              setIsOnlyNode(!isOnlyNode);
            }}
          >
            <span className="ellipsis" title={`Only ${selectedNode}`}>
              Only {selectedNode}
            </span>
          </Button>
        )}
        <span className={styles['count']} role="status">
          {shown.length === records.length
            ? countText(records.length, 'event')
            : `${shown.length} of ${countText(records.length, 'event')}`}
        </span>
        {leftOut !== '' && (
          <Button
            size="small"
            variant="plain"
            data-testid="show-all-events"
            onPress={() => {
              setGroup('all');
            }}
          >
            <span className="ellipsis">{leftOut} hidden: show</span>
          </Button>
        )}
      </div>
      {records.length === 0 ? (
        <p className={styles['empty']}>
          {invocation === undefined
            ? 'No run is shown. Run this DAG, and every read, write and trigger appears here.'
            : (missing ?? 'No event of this run is known. It may have run without a trace.')}
        </p>
      ) : (
        <div ref={scrollRef} className={styles['scroll']} onScroll={onScroll} tabIndex={-1}>
          <table className={styles['table']} aria-rowcount={shown.length + 1}>
            <Head hasRelation={relationOf !== undefined} />
            <tbody>
              <Spacer height={first * EVENT_ROW_HEIGHT} />
              {rows.map((record, index) => (
                <EventTableRow
                  key={record.seq}
                  record={record}
                  rowIndex={first + index + 2}
                  afterUs={record.at - startedAt - waitedUsAt(waits, record.at)}
                  waitedUs={
                    waits.flatMap(({ from, to, end }) => (end === record ? to - from : []))[0]
                  }
                  isSelected={record.seq === selectedSeq}
                  isUncommitted={isUncommitted(record, nodes)}
                  conflict={conflicts.get(record.seq)}
                  isTabStop={record === tabStop}
                  relation={relationOf?.(record)}
                  onSelect={props.onSelect}
                  onOpen={setOpened}
                />
              ))}
              <Spacer height={(shown.length - last) * EVENT_ROW_HEIGHT} />
            </tbody>
          </table>
          {shown.length === 0 && (
            <p className={styles['empty']}>
              0 of {countText(records.length, 'event')} shown.{' '}
              <Button
                size="small"
                onPress={() => {
                  setGroup('all');
                  setIsOnlyNode(false);
                  setTyped('');
                }}
              >
                Clear filters
              </Button>
            </p>
          )}
        </div>
      )}
      {opened !== undefined && <EventDialog record={opened} onClose={() => setOpened(undefined)} />}
    </section>
  );
}

function Head({ hasRelation }: { readonly hasRelation: boolean }) {
  return (
    <thead>
      <tr aria-rowindex={1}>
        <th scope="col">#</th>
        <th scope="col">after</th>
        <th scope="col">node</th>
        <th scope="col">event</th>
        <th scope="col">key</th>
        <th scope="col">value</th>
        <th scope="col">version</th>
        {hasRelation && (
          <th scope="col" aria-label="before, after or beside A">
            to A
          </th>
        )}
      </tr>
    </thead>
  );
}

function Spacer({ height }: { readonly height: number }) {
  if (height <= 0) return null;
  return (
    <tr aria-hidden style={{ height }}>
      <td />
    </tr>
  );
}

const isUncommitted = (record: EventRecord, nodes: ReadonlyMap<NodeId, NodeRun>): boolean =>
  record.kind === 'cache.write' &&
  nodes.get(topNodeOf(record.node ?? ''))?.uncommitted?.has(record) === true;

function isShown(record: EventRecord, group: Filter): boolean {
  if (group === 'all') return true;
  return group === 'main' ? !isHousekeeping(record) : wordsOf(record).group === group;
}

function filtered(
  records: readonly EventRecord[],
  group: Filter,
  node: string | undefined,
): readonly EventRecord[] {
  if (group === 'all' && node === undefined) return records;
  return records.filter(
    (record) =>
      isShown(record, group) &&
      (node === undefined || topNodeOf(eventRowOf(record).node ?? '') === node),
  );
}
