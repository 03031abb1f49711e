/** The rows of a node in Step: its state, and what it has done with the followed key. */
import type { Moment, Timeline } from '@stormglass/contract';
import { versionText } from '@stormglass/core';
import { memo } from 'react';
import { versionsOfAccess } from '../../../base/run/marks/access-versions.ts';
import { AccessVersions } from '../../../base/run/marks/AccessVersions.tsx';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { accessValueText } from '../../../base/run/marks/read-outcome.ts';
import { StateMark } from '../../../base/run/marks/StateMark.tsx';
import { markOf } from '../scene.ts';
import type { NodeState } from './node-states.ts';
import stepStyles from '../Step.module.css';
import styles from './StepGraph.module.css';

interface StateRowProps extends NodeState {
  readonly worker: string | undefined;
  readonly attempt: number;
}

export const StateRow = memo(({ status, word, detail, worker, attempt }: StateRowProps) => (
  <p className={styles['state']} title={`${word} ${detail}`}>
    {attempt > 1 && <i title={`Attempt ${attempt}`}>{attempt}</i>}
    <StateMark status={status} />
    <span>
      <b>{word}</b> {detail}
    </span>
    {status !== 'waiting' && status !== 'skipped' && <small>{worker}</small>}
  </p>
));

interface AccessRowProps extends Pick<NodeState, 'status'> {
  readonly followed: string | undefined;
  /** Shown where the run has no key to follow. */
  readonly result: string | undefined;
  readonly access: Moment | undefined;
  readonly timeline: Timeline;
}

export const AccessRow = memo(({ status, followed, result, access, timeline }: AccessRowProps) => {
  if (access !== undefined) return <Access access={access} timeline={timeline} />;
  const isOpen = status === 'waiting' || status === 'running' || status === 'suspended';
  const unused = isOpen ? 'has not used it yet' : `does not use ${followed}`;
  const text = followed === undefined ? result && `→\u00A0${result}` : unused;
  return (
    <p className={styles['access']} data-none>
      <span title={text}>{text}</span>
    </p>
  );
});

/** The letters of the compared events that happened in this node. */
export function Letters({ letters }: { readonly letters: readonly string[] }) {
  return (
    <span className={styles['letters']}>
      {letters.map((letter) => (
        <span key={letter} className={stepStyles['letter']}>
          {letter}
        </span>
      ))}
    </span>
  );
}

const isOfAnotherRun = ({ record, isOwn, causes }: Moment): boolean =>
  record.kind === 'cache.update' || record.kind === 'storage.gossip'
    ? causes.slice(0, 1).some(isOfAnotherRun)
    : !isOwn && 'invocation' in record && record.invocation !== undefined;

function Access({ access, timeline }: { readonly access: Moment; readonly timeline: Timeline }) {
  const { record, causes } = access;
  if (record.kind !== 'cache.read' && record.kind !== 'cache.write') return null;
  const isRead = record.kind === 'cache.read';
  const isForeign = isRead && record.rule !== 'session/own-write' && causes.some(isOfAnotherRun);
  const value = accessValueText(record);
  const verb = isRead ? 'read' : record.operation === 'merge' ? 'merged' : 'wrote';
  const origin = access.isStale ? 'stale' : isForeign ? 'of another run' : undefined;
  const remark = access.isDropped ? 'dropped' : origin;
  return (
    <p
      className={styles['access']}
      title={[
        verb,
        value,
        remark,
        ...versionsOfAccess(record, timeline).map(({ version }) => versionText(version)),
      ].join(' ')}
    >
      <Mark kind={markOf(access) ?? 'hit'} size={14} />
      <span className={styles['deed']} data-dropped={access.isDropped || undefined}>
        <span>{verb}</span> <code>{value}</code> <small>{remark}</small>
      </span>
      <span className={styles['versions']}>
        <AccessVersions access={record} timeline={timeline} />
      </span>
    </p>
  );
}
