/** The trigger, the related runs and the input of the shown run, and the keys that it used. */
import { useMemo } from 'react';
import { Link } from 'wouter';
import { subjectOf, triggersAddress } from '../../address/addresses.ts';
import { KeyLink } from '../marks/KeyLink.tsx';
import { inputText } from '../../text/run-texts.ts';
import { countText } from '../../text/format-amount.ts';
import { Mark } from '../marks/Mark.tsx';
import { accessPreview, markOfRead, markOfWrite } from '../marks/read-outcome.ts';
import { useRun } from '../../backend/run-store.ts';
import { RelatedRuns } from '../marks/RelatedRuns.tsx';
import styles from './RunOverview.module.css';

const KEYS_OPEN_MAX = 4;
const KEYS_SHOWN_MAX = 100;

function UsedKeys() {
  const nodes = useRun((run) => run.nodes);
  const accesses = useMemo(() => {
    const all = [...nodes.values()]
      .flatMap(({ reads, writes, uncommitted }) =>
        [...reads, ...writes].map((access) => ({
          access,
          isDropped: uncommitted?.has(access) === true,
        })),
      )
      // A dropped write stands for its key only if the run did nothing else with it.
      .toSorted((a, b) => Number(a.isDropped) - Number(b.isDropped) || a.access.seq - b.access.seq);
    return [...Map.groupBy(all, ({ access }) => access.key).values()].flatMap((ofKey) =>
      ofKey.slice(0, 1),
    );
  }, [nodes]);
  if (accesses.length === 0) return null;
  return (
    <details open={accesses.length <= KEYS_OPEN_MAX}>
      <summary>
        <strong>Keys</strong> {accesses.length}
      </summary>
      <ul aria-label="Keys of this run">
        {accesses.slice(0, KEYS_SHOWN_MAX).map(({ access, isDropped }) => (
          <li key={access.key}>
            <Mark
              kind={
                access.kind === 'cache.read' ? markOfRead(access) : markOfWrite(access, isDropped)
              }
            />{' '}
            <code title={`${access.key} ${accessPreview(access) ?? ''}`}>
              <KeyLink access={access} /> {isDropped ? 'not committed' : accessPreview(access)}
            </code>
          </li>
        ))}
        {accesses.length > KEYS_SHOWN_MAX && (
          <li>{countText(accesses.length - KEYS_SHOWN_MAX, 'more key')} in the events.</li>
        )}
      </ul>
    </details>
  );
}

export function RunFacts() {
  const record = useRun((run) => run.outcome);
  if (record === undefined) return null;
  return (
    <div className={styles['facts']}>
      {record.trigger !== undefined && (
        <p data-testid="run-trigger">
          <strong>Trigger</strong>{' '}
          <Link href={triggersAddress(subjectOf(record), { trigger: record.trigger })}>
            {record.trigger}
          </Link>
        </p>
      )}
      <RelatedRuns run={record} />
      {record.arguments !== undefined && (
        <details data-testid="run-input">
          <summary>
            <strong>Input</strong>{' '}
            <code title={inputText(record)}>{inputText(record) || 'none'}</code>
          </summary>
          <pre>{JSON.stringify(record.arguments, undefined, 2)}</pre>
        </details>
      )}
      <UsedKeys />
    </div>
  );
}
