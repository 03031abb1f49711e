/** The values in the store and in each machine's cache after some events. */
import type { PlayedStory, StoryEvent } from '@stormglass/lessons';
import { MASKED_VALUE, valueText } from './rows.ts';
import styles from './Cards.module.css';

interface CopiesProps {
  readonly story: PlayedStory;
  readonly events: readonly StoryEvent[];
  /** Siblings would answer a question about which write wins. */
  readonly hidesSiblings: boolean;
  readonly machines: readonly string[];
  /** The machines that a small window keeps. */
  readonly latest: readonly string[];
}

export function Copies({ story, events, hidesSiblings, machines, latest }: CopiesProps) {
  const { copies = [], replicas = [] } = events.at(-1) ?? {};
  const nodes = [...new Set(replicas.map(({ machine }) => machine))];
  const stored = copies.filter(({ machine }) => machine === undefined);
  const isAllReplicated =
    nodes.length > 0 && stored.every(({ key }) => replicas.some((one) => one.key === key));
  const titleOf = (machine: string) =>
    `${nodes.includes(machine) ? 'Replica' : 'Cache on'} ${machine}`;
  const hasDied = (machine: string | undefined) =>
    events.some(
      (each) => each.kind === 'stage' && each.verb === 'crash' && each.machine === machine,
    );
  return (
    <div className={styles['copies']} role="group" aria-label="Store and caches">
      {[...(isAllReplicated ? [] : [undefined]), ...nodes, ...machines].map((machine) => {
        const held = [...copies, ...replicas].filter((copy) => copy.machine === machine);
        return (
          <div
            key={machine ?? ''}
            data-spare={machine !== undefined && ![...nodes, ...latest].includes(machine)}
            data-store={machine === undefined || nodes.includes(machine)}
            style={{ minHeight: `${2.125 + story.facts.keys.length * 1.5}rem` }}
          >
            <b>{machine === undefined ? 'Store' : titleOf(machine)}</b>
            {held.length === 0 && <small>{hasDied(machine) ? 'gone' : 'empty'}</small>}
            {held.map(({ key, value }) => {
              const newest = stored.find((copy) => copy.key === key)?.value ?? value;
              const isMasked = hidesSiblings && value.includes('|');
              const isOld = !isMasked && value !== newest && !newest.split('|').includes(value);
              return (
                <p key={key} className={styles['chip']}>
                  <span className="ellipsis" title={key}>
                    {key}
                  </span>{' '}
                  {isOld && <i>stale</i>} <b>{isMasked ? MASKED_VALUE : valueText(value)}</b>
                </p>
              );
            })}
          </div>
        );
      })}
    </div>
  );
}
