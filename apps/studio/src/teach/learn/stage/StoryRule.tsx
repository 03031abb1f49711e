/** The session's card and the read rule at an event of a story. */
import type { PlayedStory, StoryEvent } from '@stormglass/lessons';
import { decidingLineOf, type RuledRead } from '../../../base/step-picture/read-rule.ts';
import {
  NeedOrigin,
  RuleCard,
  RuleFloor,
  ValuedVersion,
} from '../../../base/step-picture/RuleCard.tsx';
import { SessionCard } from '../../../base/step-picture/SessionCard.tsx';
import { StateTag } from '../../../base/step-picture/Tags.tsx';
import { personOf, valueText } from './rows.ts';
import { factsOf } from './story-events.ts';
import { sessionAt, versionsOf } from './story-session.ts';
import styles from './Stage.module.css';

export interface AtEvent {
  readonly story: PlayedStory;
  readonly event: StoryEvent | undefined;
}

function viewOf({ story, event }: AtEvent) {
  const session =
    event === undefined || event.kind === 'stage' ? undefined : sessionAt(story, event);
  const facts = factsOf(event);
  const of = (key: string) => versionsOf(story, key);
  return { session, facts, of };
}

function StorySession(props: AtEvent) {
  const { session, of } = viewOf(props);
  return (
    session && (
      <SessionCard
        {...session}
        renderEnd={({ key, version }) => <ValuedVersion version={version} of={of(key)} />}
      />
    )
  );
}

export const DecidingLine = ({ read }: { readonly read: RuledRead }) =>
  ` Line ${decidingLineOf(read)} decided.`;

export interface StoryRuleProps extends AtEvent {
  readonly onClose: (() => void) | undefined;
  readonly isLow: boolean | undefined;
}

export function StoryRule({ story, event, onClose, isLow }: StoryRuleProps) {
  const { session, facts, of } = viewOf({ story, event });
  const { key = '', machine: worker = '', copies = [] } = event ?? {};
  const { source, binding = [] } = session ?? {};
  const isRetry =
    binding.length > 0 &&
    source === undefined &&
    event?.kind !== 'stage' &&
    (event?.attempt ?? 1) > 1;
  const own = copies.find((copy) => copy.machine === worker && copy.key === key)?.value;
  const isBehind =
    event?.kind === 'read' &&
    event.outcome === 'upstream' &&
    own !== undefined &&
    own !== event.value;
  const origin = source ? (
    source.key === key ? (
      <>
        {personOf(story, source.run)} has read it before, on {source.machine}.
      </>
    ) : (
      <>
        The <code>{source.key}</code> that {personOf(story, source.run)} read depends on this{' '}
        <code>{key}</code>.
      </>
    )
  ) : isRetry ? (
    'The last attempt was refused.'
  ) : (
    'An earlier run has passed it on.'
  );
  return (
    <div className={styles['rule']}>
      {' '}
      <RuleFloor
        beside={
          <>
            <StorySession story={story} event={event} />
            {binding.length > 0 && <NeedOrigin>{origin}</NeedOrigin>}
          </>
        }
      >
        <RuleCard
          level={story.level}
          read={facts && { ...facts, key, worker }}
          versions={of(key)}
          binding={binding}
          followsRefusal={isRetry}
          onClose={onClose}
          isLow={isLow}
        >
          {isBehind && (
            <>
              <span>
                {worker} keeps <b>{valueText(event.value)}</b> for this run. Its own copy is still{' '}
                <b>{valueText(own)}</b>.
              </span>
              {copies.some(
                (copy) => copy.machine === undefined && copy.key === key && copy.value !== own,
              ) && <StateTag text="stale" tone="warn" />}
            </>
          )}
        </RuleCard>
      </RuleFloor>
    </div>
  );
}
