/** The log of the shown run, and the keys that it used. */
import type { LogRecord, NodeRun, ReadRecord, WriteRecord } from '@stormglass/contract';
import type { ReactNode } from 'react';
import stripAnsi from 'strip-ansi';
import { useRun } from '../../backend/run-store.ts';
import { KeyLink } from '../marks/KeyLink.tsx';
import { LogLevel } from '../marks/LogLevel.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { accessPreview, markOfRead, markOfWrite } from '../marks/read-outcome.ts';
import { Drawn } from '../../blocks/drawn-names.ts';
import styles from './ResultPanel.module.css';

const SHOWN_MAX = 500;

interface ListProps<Item> {
  readonly label: string;
  readonly items: readonly Item[];
  readonly none: string;
  readonly rowOf: (item: Item) => ReactNode;
}

function List<Item>({ label, items, none, rowOf }: ListProps<Item>) {
  const missing = useRun((run) => run.trace?.missing);
  return (
    <ul className={styles['list']} aria-label={label} tabIndex={0}>
      {items.slice(0, SHOWN_MAX).map(rowOf)}
      {items.length > SHOWN_MAX && (
        <li>{(items.length - SHOWN_MAX).toLocaleString('en')} more are in the events.</li>
      )}
      {missing === undefined ? items.length === 0 && <li>{none}</li> : <li>Unknown. {missing}</li>}
    </ul>
  );
}

const logRow = ({ seq, level, node, attempt, text }: LogRecord) => (
  <li key={seq}>
    <LogLevel level={level} />{' '}
    <strong>
      <Drawn>{node ?? ''}</Drawn>
    </strong>
    {attempt > 1 && ` attempt ${attempt}`}{' '}
    <code>
      <Drawn>{stripAnsi(text)}</Drawn>
    </code>
  </li>
);

export function RunLog() {
  const records = useRun((run) => run.records);
  return (
    <List
      label="Log of this run"
      items={records.filter((record) => record.kind === 'log')}
      none="The run logged nothing."
      rowOf={logRow}
    />
  );
}

const hasNoValue = (access: ReadRecord | WriteRecord): boolean =>
  access.kind === 'cache.read' ? access.siblings === 0 : access.operation === 'delete';

const accessesOf = ({ reads, writes, uncommitted }: NodeRun) =>
  [...reads, ...writes].map((access) => ({ access, isDropped: uncommitted?.has(access) === true }));

/** The value that the run found, the last one that it wrote, and a later one that was dropped. */
function keyRow([key, all]: [string, ReturnType<typeof accessesOf>]) {
  const [first] = all;
  const writes = all.filter(({ access }) => access.kind === 'cache.write');
  const kept = writes.findLast(({ isDropped }) => !isDropped);
  const lost = writes.at(-1)?.isDropped === true ? writes.at(-1) : undefined;
  if (first === undefined) return null;
  const { access, isDropped } = first;
  const values = [access.kind === 'cache.read' ? access : undefined, kept?.access].flatMap(
    (source) =>
      source === undefined ? [] : (accessPreview(source) ?? (hasNoValue(source) ? 'none' : '?')),
  );
  return (
    <li key={key}>
      <Mark
        kind={access.kind === 'cache.read' ? markOfRead(access) : markOfWrite(access, isDropped)}
      />{' '}
      <code>
        <KeyLink access={access} /> {values.join(' → ')}
        {lost && (
          <>
            {' '}
            <s>{accessPreview(lost.access)}</s> not committed
          </>
        )}
      </code>
    </li>
  );
}

export function RunKeys() {
  const nodes = useRun((run) => run.nodes);
  const accesses = [...nodes.values()]
    .flatMap(accessesOf)
    .toSorted((a, b) => a.access.seq - b.access.seq);
  return (
    <List
      label="Keys of this run"
      items={[...Map.groupBy(accesses, ({ access }) => access.key)]}
      none="The run used no keys."
      rowOf={keyRow}
    />
  );
}
