/** The first conflict of the shown run in a sentence, for its headline. */
import { compareVersions, type Conflict, type Moment, type Timeline } from '@stormglass/contract';
import { HYBRID_TICKS_PER_MS, LWW_WRITER } from '@stormglass/core';
import { Fragment } from 'react';
import { Link } from 'wouter';
import { useBackend } from '../../backend/backend.ts';
import { leadingConflictOf, useRunConflicts } from '../../backend/run-conflicts.ts';
import { explainAccess } from './explain-access.ts';
import { namesText } from '../../text/phrases.ts';
import { durationText } from '../../text/format-amount.ts';
import { InlineVector } from './AccessVersions.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { keyParts } from './read-outcome.ts';
import { useStepAddress } from './use-step-address.ts';
import styles from './ConflictCaption.module.css';

export function ConflictCaption() {
  const backend = useBackend();
  const { timeline, conflicts } = useRunConflicts((state) => state);
  const stepAddress = useStepAddress();
  const conflict = leadingConflictOf(conflicts);
  if (timeline === undefined || conflict === undefined) return null;
  const { record, key } = conflict.moment;
  return (
    <div
      className={`${styles['caption'] ?? ''} nopan`}
      data-kind={conflict.kind}
      data-testid="conflict-caption"
    >
      <Mark kind={conflict.kind} size={15} />
      <p ref={(sentence) => sentence?.setAttribute('title', sentence.textContent)}>
        <ConflictSentence timeline={timeline} conflict={conflict} />
      </p>
      {record.kind === 'cache.read' ? (
        <button
          type="button"
          className={styles['explain']}
          onClick={() => explainAccess(backend, record)}
        >
          Explain
        </button>
      ) : (
        <Link href={stepAddress({ t: record.seq, key })} className={styles['explain'] ?? ''}>
          Explain
        </Link>
      )}
    </div>
  );
}

const nodeOf = ({ record }: Moment): string => ('node' in record && record.node) || 'the run';

const timestampOf = ({ version }: Moment): number => version?.[LWW_WRITER] ?? 0;

const KEY_START_LENGTH_MAX = 24;

function shortKey(key: string): string {
  const { start, end } = keyParts(key);
  const characters = Array.from(start);
  return characters.length > KEY_START_LENGTH_MAX
    ? `${characters.slice(0, KEY_START_LENGTH_MAX).join('')}…${end}`
    : key;
}

interface ConflictSentenceProps {
  readonly timeline: Timeline;
  readonly conflict: Conflict;
}

function ConflictSentence({ timeline, conflict: { kind, moment, writes } }: ConflictSentenceProps) {
  const key = <code title={moment.key}>{shortKey(moment.key ?? '')}</code>;
  if (kind === 'stale') {
    return (
      <>
        <b>{nodeOf(moment)}</b> read a stale {key}: the store already had a newer version.
      </>
    );
  }
  if (kind === 'lost') {
    const { winner = moment } = timeline.losses.get(moment) ?? {};
    const leadMs =
      (timestampOf(winner) - Math.max(...writes.map(timestampOf))) / HYBRID_TICKS_PER_MS;
    return (
      <>
        What <b>{namesText(writes.map(nodeOf))}</b> wrote to {key} is lost: <b>{nodeOf(winner)}</b>{' '}
        wrote concurrently, and its timestamp is{' '}
        {leadMs > 0 && leadMs < Infinity && `${durationText(leadMs * 1_000)} `}later.
      </>
    );
  }
  const { record } = moment;
  const siblings = ('values' in record ? record.values : undefined) ?? [];
  const [first, second, ...more] = siblings
    .toSorted((a, b) => a.writer.localeCompare(b.writer))
    .map(({ version, writer }) => {
      const write = writes.find(
        (candidate) => compareVersions(candidate.version ?? {}, version) === 'same',
      );
      return (
        <Fragment key={writer}>
          <b>{write === undefined ? 'another run' : nodeOf(write)}</b>{' '}
          <InlineVector version={version} writer={writer} />
        </Fragment>
      );
    });
  if (second === undefined || more.length > 0)
    return <>Several writes of {key} were concurrent, so the key keeps each as a sibling.</>;
  return (
    <>
      {first} and {second} wrote {key} concurrently: each has a write that the other lacks.
    </>
  );
}
