/** Every read and write of the node in order; choosing a read explains it. */
import type { NodeRun } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { Button } from '../../base/ui/Button.tsx';
import { type Access, accessCountsOf } from '../../base/run/marks/node-accesses.ts';
import { versionsOfAccess } from '../../base/run/marks/access-versions.ts';
import { RunChips } from '../../base/run/marks/AccessVersions.tsx';
import { AccessPreview } from '../../base/run/marks/AccessPreview.tsx';
import { omittedWords, outcomeWord } from '../../base/text/event-words.ts';
import { bytesText, countText, durationText } from '../../base/text/format-amount.ts';
import { Mark } from '../../base/run/marks/Mark.tsx';
import {
  markOfRead,
  markOfWrite,
  operationWord,
  sourceWords,
} from '../../base/run/marks/read-outcome.ts';
import { conflictKindOf, useRunConflicts } from '../../base/backend/run-conflicts.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { explainAccess } from '../../base/document/inspector-tab-store.ts';
import { KeyValue } from './KeyValue.tsx';
import { NoRunYet } from './NoRunYet.tsx';
import { KeyLink } from '../../base/run/marks/KeyLink.tsx';
import styles from './Inspector.module.css';

interface ReadsTabProps {
  readonly node: NodeId;
  readonly run: NodeRun | undefined;
}

/** More would make the panel slow; the events table has them all. */
const ROWS_MAX = 200;

export function ReadsTab({ node, run }: ReadsTabProps) {
  const selectedSeq = useRun((state) => state.selectedSeq);
  if (run === undefined) return <NoRunYet what="reads and writes" />;
  const accesses: readonly Access[] = [...run.reads, ...run.writes].toSorted(
    (a, b) => a.seq - b.seq,
  );
  const { reads, writes } = accessCountsOf(run);
  if (reads + writes === 0) {
    return (
      <p className={styles['empty']}>
        {node} touched no keys. Caches matter once a function calls <code>cloud.get</code>.
      </p>
    );
  }
  return (
    <div className={styles['tab']}>
      <p className={styles['quiet']}>
        {countText(reads, 'read')}, {countText(writes, 'write')}
      </p>
      <ol className={styles['accesses']} aria-label={`Reads and writes of ${node}`}>
        {accesses.slice(0, ROWS_MAX).map((access) => (
          <AccessRow
            key={access.seq}
            access={access}
            run={run}
            isSelected={access.seq === selectedSeq}
          />
        ))}
      </ol>
      {accesses.length > ROWS_MAX && (
        <p className={styles['quiet']}>
          {ROWS_MAX} of {accesses.length} shown; the events table has all of them.
        </p>
      )}
      {run.omitted !== undefined && <p className={styles['quiet']}>{omittedWords(run.omitted)}.</p>}
    </div>
  );
}

interface AccessRowProps {
  readonly access: Access;
  readonly run: NodeRun;
  readonly isSelected: boolean;
}

function AccessRow({ access, run, isSelected }: AccessRowProps) {
  const backend = useBackend();
  const isRead = access.kind === 'cache.read';
  const isUncommitted = run.uncommitted?.has(access);
  const conflict = useRunConflicts(({ kinds }) => conflictKindOf(kinds, access));
  const timeline = useRunConflicts((state) => state.timeline);
  const [isValueShown, setIsValueShown] = useState(false);
  return (
    <li className={styles['access']} data-testid="access" aria-current={isSelected || undefined}>
      <div className={styles['line']}>
        <Mark kind={isRead ? markOfRead(access) : markOfWrite(access, isUncommitted)} size={13} />
        {conflict !== undefined && <Mark kind={conflict} size={13} isSpoken />}
        <code className={styles['key']}>
          <KeyLink access={access} />
        </code>
        {versionsOfAccess(access, timeline).map((shown, at) => (
          <RunChips key={at} timeline={timeline} name={access.key} shown={shown} />
        ))}
      </div>
      <AccessPreview access={access} isCompact={!isValueShown} />
      <div className={styles['line']}>
        <span className={styles['quiet']}>
          {[
            ...(access.node === run.node ? [] : [access.node]),
            ...accessWords(access, isUncommitted),
          ].map((words, index, all) => (
            <span key={words} className={styles['piece']}>
              {words}
              {index < all.length - 1 ? ' · ' : ''}
            </span>
          ))}
        </span>
        <span className={styles['actions']}>
          {isRead && (
            <Button
              size="small"
              variant="plain"
              onPress={() => {
                explainAccess(backend, access);
              }}
            >
              Why?
            </Button>
          )}
          <Button
            size="small"
            variant="plain"
            aria-expanded={isValueShown}
            onPress={() => {
              setIsValueShown(!isValueShown);
            }}
          >
            Value
          </Button>
        </span>
      </div>
      {isValueShown && <KeyValue keyName={access.key} version={access.version} />}
    </li>
  );
}

function accessWords(access: Access, isUncommitted = false): readonly string[] {
  if (access.kind === 'cache.read') {
    return [
      `${outcomeWord(access)} ${sourceWords(access)}`,
      durationText(access.durationUs),
      bytesText(access.bytes),
      ...(access.siblings > 1 ? [countText(access.siblings, 'concurrent value')] : []),
    ];
  }
  const dependencies = access.dependencyCount ?? Object.keys(access.dependencies).length;
  return [
    `${operationWord[access.operation]} by ${access.executor ?? access.worker}`,
    bytesText(access.bytes),
    ...(isUncommitted ? ['not committed'] : []),
    ...(dependencies > 0 ? [`depends on ${countText(dependencies, 'key')}`] : []),
  ];
}
