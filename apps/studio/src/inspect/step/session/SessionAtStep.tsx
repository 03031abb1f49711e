/** The session's card and the read rule for an event of a timeline, in Step and in the Lab. */
import type { Moment, Timeline } from '@stormglass/contract';
import { levelTraits } from '@stormglass/core';
import { type ReactNode, useMemo } from 'react';
import { servesOtherBranch } from '../../../base/step-picture/read-rule.ts';
import {
  NeedOrigin,
  RuleCard,
  RuleFloor,
  ValuedVersion,
} from '../../../base/step-picture/RuleCard.tsx';
import type { SessionEntry } from '../../../base/step-picture/session-entries.ts';
import { SessionCard } from '../../../base/step-picture/SessionCard.tsx';
import {
  followsRefusal,
  isRuled,
  keptReadOf,
  type RuledRecord,
  sessionAt,
  sessionBefore,
  type SessionView,
  sourceOf,
  type Trigger,
  versionsAt,
} from './session-at.ts';

interface AtStep {
  readonly timeline: Timeline;
  readonly head: Moment;
}

const nodeOf = ({ record }: Moment): string => ('node' in record && record.node) || 'the run';

interface SessionAtStepProps extends AtStep {
  readonly followed: string | undefined;
  readonly edge?: Trigger | undefined;
  readonly onFollow: (key: string) => void;
}

export function SessionAtStep({ timeline, head, followed, edge, onFollow }: SessionAtStepProps) {
  const session = useMemo(() => sessionAt(timeline, head, edge), [timeline, head, edge]);
  const key = isRuled(head.record) ? head.record.key : followed;
  const show = (entry: SessionEntry): ReactNode => {
    if (entry.key === key)
      return <ValuedVersion version={entry.version} of={versionsAt(timeline, key)} />;
    const source = sourceOf(session.past, entry);
    const verb = { 'Read set': 'read by', Dependencies: 'from a read of', Writes: 'written by' }[
      entry.part
    ];
    return (
      source && (
        <small>
          {verb} {nodeOf(source)}
        </small>
      )
    );
  };
  const entries = session.entries.toSorted((a, b) => Number(b.key === key) - Number(a.key === key));
  return <SessionCard {...session} entries={entries} renderEnd={show} onFollow={onFollow} />;
}

interface OriginProps {
  readonly read: RuledRecord;
  readonly session: SessionView;
  readonly isRetry: boolean;
  readonly onGo: (moment: Moment) => void;
}

function Origin({ read, session: { binding, past, level }, isRetry, onGo }: OriginProps) {
  const sources = binding.flatMap((entry) => sourceOf(past, entry) ?? []);
  const rest = isRetry
    ? 'The last attempt was refused, and this attempt must read a newer version.'
    : 'It came with the session, and no read in this trace brought it. A session token, a checkpoint or a write of the run can do that. Older traces do not tell.';
  return (
    <NeedOrigin>
      {sources.length === 0 && rest}
      {sources.map((source, at) => (
        <span key={at}>
          <button type="button" onClick={() => onGo(source)}>
            {nodeOf(source)} read {source.key === read.key ? 'this key' : <code>{source.key}</code>}
          </button>
          {source.key === read.key ? ' before. ' : ', which depends on a write of this key. '}
        </span>
      ))}
      {sources.length > 0 &&
        (levelTraits[level].repeatsReads && sources.every(({ key }) => key === read.key)
          ? 'From then on, the run must get exactly that version.'
          : 'From then on, every copy that the run reads must cover that version.')}
    </NeedOrigin>
  );
}

interface RuleAtStepProps extends AtStep {
  /** The cards of the other caches. */
  readonly caches: ReactNode;
  readonly onGo: (moment: Moment) => void;
  readonly onClose: (() => void) | undefined;
  /** Stand below the lines. */
  readonly children?: ReactNode;
}

export function RuleAtStep({ timeline, head, caches, onGo, onClose, children }: RuleAtStepProps) {
  const session = useMemo(() => sessionBefore(timeline, head), [timeline, head]);
  const { record } = head;
  const read = head.isOwn && isRuled(record) ? record : undefined;
  const isRetry = read !== undefined && followsRefusal(timeline, read, session);
  const kept = read && servesOtherBranch(read) ? keptReadOf(timeline, read) : undefined;
  const isCommit = record.kind === 'commit.refused' && levelTraits[session.level].validatesAll;
  return (
    <RuleFloor
      beside={
        <>
          {read?.required && <Origin {...{ read, session, isRetry, onGo }} />}
          {kept && (
            <NeedOrigin subject="kept copy">
              <button type="button" onClick={() => onGo(kept)}>
                {nodeOf(kept)} read this key
              </button>{' '}
              before, in another branch on {read?.worker}. The cache keeps that copy for the whole
              run.
            </NeedOrigin>
          )}
          {caches}
        </>
      }
    >
      <RuleCard
        level={session.level}
        read={read}
        versions={versionsAt(timeline, read?.key ?? '')}
        binding={session.binding}
        followsRefusal={isRetry}
        refusedKey={isCommit ? record.key : undefined}
        onClose={onClose}
      >
        {children}
      </RuleCard>
    </RuleFloor>
  );
}
