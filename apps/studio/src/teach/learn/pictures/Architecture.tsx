/** Scheduler, workers, caches and store, with the numbered messages of one call. */
import {
  type Call,
  type CallMessage,
  callOf,
  CALL_SHAPE,
  type PlayedStory,
  type StoryEvent,
} from '@stormglass/lessons';
import { BriefcaseBusiness } from 'lucide-react';
import type { ReactNode } from 'react';
import { lookOf } from '../../../base/story-stage/stage-layout.ts';
import { RunBadge } from '../../../base/step-picture/Tags.tsx';
import { Mark } from '../../../base/ui/Mark.tsx';
import frame from './Frame.module.css';
import styles from './Architecture.module.css';

/** The wires are drawn in pixels of a slide, 20 to the em, as `Architecture.module.css` places the cards. */
const WORKER_X = [465, 858] as const;

/** The paths of a message's wire. */
function wiresOf({ storages, owners }: PlayedStory, call: Call, { kind, event }: CallMessage) {
  const ownerOf = (key = '') => storages.findIndex(({ name }) => name === owners.get(key));
  const toOwner = (key: string | undefined, y: number) => `V${y}H${WORKER_X[ownerOf(key)]}V396`;
  const x = WORKER_X[event === call.reads[0] ? 0 : 1];
  const fetch = toneOf(event) === 'miss' ? [`M${x} 342${toOwner(event.key, 370)}`] : [];
  return {
    call: ['M64 52V114'],
    start: ['M252 160H341'],
    read: [`M${x} 186V258`, ...fetch],
    trigger: ['M585 160H734'],
    result: ['M858 100V44q0 -18 -18 -18H224q-18 0 -18 18V114'],
    commit: call.writtenKeys.map((key) =>
      ownerOf(key) === 0 ? 'M206 236V415q0 18 18 18H344' : `M206 236${toOwner(key, 378)}`,
    ),
    answer: ['M108 115V53'],
  }[kind];
}

function Wires({
  story,
  call,
  count,
}: {
  readonly story: PlayedStory;
  readonly call: Call;
  readonly count: number;
}) {
  return (
    <svg className={styles['wires']} viewBox="0 0 1224 480" aria-hidden>
      {call.messages.slice(0, count).map((message, index) => (
        <g key={index} data-tone={toneOf(message.event)}>
          <marker id={`arrow-${index}`} refX={4.6} refY={2.5} orient="auto" overflow="visible">
            <polygon points="0,0 5,2.5 0,5" />
          </marker>
          {wiresOf(story, call, message).map((path, at) => (
            <path
              key={at}
              d={path}
              pathLength={1}
              markerEnd={message.kind === 'read' ? undefined : `url(#arrow-${index})`}
            />
          ))}
        </g>
      ))}
    </svg>
  );
}

const toneOf = (event: StoryEvent | undefined) =>
  event?.kind === 'read' ? event.outcome : event?.kind === 'stage' ? event.verb : undefined;

/** The keys of each storage node, before the call or after its commit. */
function storedOf({ events, storages, owners }: PlayedStory, call: Call, isCommitted: boolean) {
  const run = call.reads[0].run;
  const isOwn = (event: StoryEvent) => event.kind !== 'stage' && event.run === run;
  const { copies = [] } = (isCommitted ? events.findLast(isOwn) : events.find(isOwn)) ?? {};
  const used = new Set([...call.reads.map(({ key }) => key), ...call.writtenKeys]);
  return storages.map(({ name }) => ({
    name,
    copies: copies.filter(
      ({ machine, key, version }) =>
        !machine && used.has(key) && owners.get(key) === name && Object.keys(version).length > 0,
    ),
  }));
}

export interface ArchitectureProps {
  readonly story: PlayedStory;
  /** The messages that have left, and those of them that have arrived. */
  readonly sentCount: number;
  readonly arrivedCount: number;
  readonly hasLabels: boolean;
}

export function Architecture({ story, sentCount, arrivedCount, hasLabels }: ArchitectureProps) {
  const call = callOf(story);
  if (call === undefined) return <p role="alert">This picture needs {CALL_SHAPE}.</p>;
  const { person, reads, writtenKeys, messages } = call;
  const indexOf = (id: string) => messages.findIndex(({ event }) => event.id === id);
  const hasArrived = (id: string) => indexOf(id) >= 0 && indexOf(id) < arrivedCount;
  const message = (id: string, content?: ReactNode, note?: string) => {
    const index = indexOf(id);
    const { kind, event } = messages[index] ?? {};
    return (
      event && (
        <p
          className={styles['message']}
          data-message={kind}
          data-tone={toneOf(event)}
          data-sent={index < sentCount}
          data-testid={index < sentCount ? 'message' : undefined}
        >
          <b>{index + 1}</b> {content && <span>{content}</span>} {note && <i>{note}</i>}
        </p>
      )
    );
  };
  const session = <BriefcaseBusiness size="1em" aria-hidden />;
  const worker = (index: 0 | 1) => {
    const { id, machine, node, key, value, outcome } = reads[index];
    return (
      <div className={styles['worker']} data-worker={index} data-place={`worker ${machine}`}>
        <p>
          Worker {machine} {hasLabels && index === 0 && <mark>colocated</mark>}
        </p>
        <div className={styles['card']}>
          <b>{node}</b>
          <code>
            <em>get</em> {key}
          </code>
        </div>
        {message(
          id,
          <>
            <Mark kind={outcome} size={16} /> {value}
          </>,
          outcome,
        )}
        <div className={styles['card']} data-cache>
          <b>Cache of {machine}</b>
          <p>
            {outcome === 'hit' || hasArrived(id) ? (
              <>
                <code>{key}</code> <b>{value}</b>
              </>
            ) : (
              'no copy'
            )}
          </p>
        </div>
      </div>
    );
  };
  const people = story.runs.map((run) => run.person);
  return (
    <div className={frame['frame']}>
      <div
        className={styles['architecture']}
        role="group"
        aria-label="One call"
        data-testid="picture"
      >
        <div className={styles['field']}>
          <Wires story={story} call={call} count={sentCount} />
          <p className={styles['caller']} data-place="caller">
            <RunBadge index={lookOf(person, people)} name={person} />
          </p>
          {message('call', undefined, 'call')}
          <div className={styles['card']} data-scheduler data-place="scheduler">
            <b>Scheduler</b>
            {reads.map(({ node, machine }) => (
              <p key={node} data-sent={hasArrived('call')}>
                <code>
                  <em>{node}</em>
                </code>
                <span>
                  on <b>{machine}</b>
                </span>
              </p>
            ))}
          </div>
          {message('start', undefined, 'start')}
          {worker(0)}
          {message(
            'trigger',
            <>
              {session} {reads[0].value}
            </>,
            'result and session',
          )}
          {worker(1)}
          <p className={styles['more']} data-sent={hasLabels}>
            more workers
          </p>
          {message(
            'result',
            <>
              {session} result
              {writtenKeys.length > 0 && (
                <>
                  , and a write of <code>{writtenKeys.join(', ')}</code>
                </>
              )}
            </>,
          )}
          <b className={styles['caches']}>Caches</b>
          {message(
            'commit',
            <>
              <Mark kind="write" size={16} /> commit
            </>,
          )}
          {hasLabels && <mark>disaggregated</mark>}
          <div className={styles['store']} data-place="store" data-deep>
            <b>Store</b>
            {storedOf(story, call, hasArrived('commit')).map(({ name, copies }) => (
              <div key={name}>
                <b>{name}</b>
                <div>
                  {copies.length === 0 && 'other keys'}
                  {copies.map(({ key, value }) => (
                    <p key={key}>
                      <code>{key}</code> <b>{value}</b>
                    </p>
                  ))}
                </div>
              </div>
            ))}
            <p className={styles['more']} data-sent={hasLabels}>
              more storage
            </p>
          </div>
          {message('answer', undefined, 'answer')}
        </div>
      </div>
    </div>
  );
}
