/** The three replicas of a key around the hash ring, with the gossip that waits, travels or has arrived. */
import type { PlayedStory, StoryEvent } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import { lookOf } from '../../../base/story-stage/stage-layout.ts';
import { RunBadge } from '../../../base/step-picture/Tags.tsx';
import { replicasViewOf, type ReplicaView, type ShownCopy } from './replicas-view.ts';
import frame from './Frame.module.css';
import styles from './Replicas.module.css';

interface SumProps {
  readonly copy: ShownCopy;
  /** The shares that are larger than in this copy light up. */
  readonly before?: ShownCopy | undefined;
}

function Sum({ copy: { shares, value }, before }: SumProps) {
  return (
    <div className={styles['sum']} data-sum>
      {shares.map((share, at) => (
        <span
          key={at}
          data-zero={share === 0 || undefined}
          data-raised={(before && share > (before.shares[at] ?? 0)) || undefined}
        >
          {at > 0 && <small>+</small>}
          <b>{share}</b>
        </span>
      ))}
      <strong title={value}>
        {shares.length > 0 && <small>= </small>}
        {value}
      </strong>
    </div>
  );
}

/** A line of words in the columns of a sum. */
const Columns = ({ words }: { readonly words: readonly string[] }) => (
  <div className={styles['columns']}>
    {words.map((word, at) => (
      <span key={at}>{word}</span>
    ))}
  </div>
);

const comparisonsOf = ({ shares }: ShownCopy, before: ShownCopy): string[] =>
  shares.map((share, at) => {
    const known = before.shares[at] ?? 0;
    return share === known
      ? share === 0
        ? ''
        : 'known'
      : `${share} ${share > known ? '>' : '<'} ${known}`;
  });

function Ring({
  replicas,
  name,
}: {
  readonly replicas: readonly ReplicaView[];
  readonly name: string;
}) {
  // The first arc is on the upper left, beside its replica.
  const startOf = (index: number) =>
    replicas
      .slice(0, index)
      .reduce((sum, { ringShare }) => sum + ringShare, -(replicas[0]?.ringShare ?? 0));
  const owner = replicas.find(({ isOwner }) => isOwner);
  const turn = owner ? startOf(replicas.indexOf(owner)) + owner.ringShare / 2 : 0;
  return (
    <div
      className={styles['ring']}
      role="img"
      aria-label={`The ring of all keys. ${name} is in the part of ${owner?.name}.`}
    >
      <svg viewBox="-70 -70 140 140">
        {replicas.map(({ ringShare }, at) => (
          <circle
            key={at}
            data-colour={at}
            r={62}
            pathLength={1}
            strokeDasharray={`${ringShare - 0.012} 1`}
            transform={`rotate(${startOf(at) * 360 - 88})`}
          />
        ))}
        <circle cy={-62} r={9} transform={`rotate(${turn * 360})`} />
      </svg>
      <code title={name}>{name}</code>
      <b>
        The ring
        <br />
        of all keys
      </b>
    </div>
  );
}

export interface ReplicasProps {
  readonly story: PlayedStory;
  readonly storyKey: string;
  readonly past: readonly StoryEvent[];
  /** The event after `past`, while its message travels. */
  readonly coming: StoryEvent | undefined;
  readonly messagesIndex: number;
  readonly heading: ReactNode;
}

export function Replicas({ story, storyKey, past, coming, messagesIndex, heading }: ReplicasProps) {
  const { writers, replicas } = replicasViewOf(story, storyKey, past, coming, messagesIndex);
  const people = story.runs.map(({ person }) => person);
  return (
    <div className={frame['frame']}>
      <div
        className={styles['replicas']}
        role="group"
        aria-label={`The replicas of ${storyKey}`}
        data-testid="picture"
        data-deep
      >
        <header>{heading}</header>
        <div className={styles['field']}>
          {replicas.map(({ name, isOwner, copy, before, writer, routes }, index) => (
            <div key={name} role="group" aria-label={`Replica ${name}`} data-replica={index}>
              <div
                className={styles['card']}
                data-colour={index}
                data-current={before !== undefined || undefined}
                data-place={`replica ${name}`}
              >
                <p>
                  <b>{name}</b>
                  <span>{isOwner ? 'owner' : 'replica'}</span>
                  {writer && (
                    <>
                      <RunBadge index={lookOf(writer.person, people)} name={writer.person} /> on{' '}
                      {writer.worker}
                    </>
                  )}
                </p>
                {copy && <Columns words={copy.shares.length > 0 ? writers : []} />}
                {copy ? <Sum copy={copy} before={before} /> : <i>no copy yet</i>}
              </div>
              {routes.map(({ sender, gossip }) => {
                const compared = gossip?.status === 'arrived' ? before : undefined;
                return (
                  <div
                    key={sender}
                    className={styles['route']}
                    data-colour={sender}
                    data-route={`${sender}${index}`}
                    data-gossip={gossip?.status}
                  >
                    <i />
                    {gossip && (
                      <div className={styles['gossip']} data-testid="gossip">
                        <span>
                          from {replicas[sender]?.name}
                          {gossip.count > 1 && ` ×${gossip.count}`}
                          {gossip.status === 'merged' && <span aria-hidden> ✓</span>}
                          <span className="visually-hidden">, {gossip.status}:</span>
                        </span>
                        <Sum copy={gossip} before={compared} />
                        {compared && <Columns words={comparisonsOf(gossip, compared)} />}
                      </div>
                    )}
                  </div>
                );
              })}
            </div>
          ))}
          <Ring replicas={replicas} name={storyKey} />
          <p className={styles['legend']}>
            A key’s place on the ring picks its <b>owner</b>.
            {writers.length > 0 && (
              <span>
                {' '}
                {writers.join(', ')}: each worker’s <b>share</b> of the total.
              </span>
            )}
          </p>
        </div>
      </div>
    </div>
  );
}
