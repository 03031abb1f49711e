/** Why the selected read gave its value, or why two levels first differ. */
import { Fragment } from 'react';
import { levelWords } from '../../../base/text/levels.ts';
import { DecidingLine } from './late-parts.tsx';
import { isDifferent, reasonOf } from './rows.ts';
import { factsOf } from './story-events.ts';
import type { Scene } from './scene.ts';
import { showsRule, type View } from './use-scene.ts';
import styles from './Stage.module.css';

const TERMS = [
  ['Read set', 'The versions that this run has read.'],
  ['Dependencies', 'What their writers had seen.'],
  ['Upstream', 'Where its earlier functions ran.'],
  ['Covers', 'Is at least as large in every column.'],
];

interface ReasonsProps {
  readonly scene: Scene;
  readonly view: View;
  readonly onChange: (change: View) => void;
}

export function Reasons({ scene: { rows, event, stories, script }, view, onChange }: ReasonsProps) {
  const hasRule = showsRule(script, view);
  const isCompared = stories.length > 1 && !hasRule;
  const difference = hasRule ? undefined : rows.find(isDifferent);
  const row = difference !== undefined && event === rows.length ? difference : rows[event - 1];
  if (row === undefined) return null;
  const { text, value, event: shown } = (hasRule && row.cells.at(-1)) || row.head;
  return (
    <div className={styles['reasons']}>
      {hasRule && (
        <dl className={styles['terms']}>
          {TERMS.map(([term, meaning]) => (
            <Fragment key={term}>
              <dt>{term}</dt>
              <dd>{meaning}</dd>
            </Fragment>
          ))}
        </dl>
      )}
      <div className={styles['reasons']} aria-live="polite">
        <p>
          {row === difference
            ? `First difference: ${text}`
            : `${text}${value && (hasRule || !isDifferent(row)) ? `: ${value}` : ''}`}
          . {shown?.caption}{' '}
          {isCompared && difference === undefined && 'The two levels do not differ.'}
        </p>
        {stories.map(({ level }, side) => {
          const [reason, facts] = [reasonOf(row.cells[side]), factsOf(row.cells[side]?.event)];
          if (reason === undefined || (hasRule && side < stories.length - 1)) return null;
          // The rule is that of the second level, so the first one's reason makes its level the only one.
          const open = () =>
            onChange({
              why: true,
              event: row.number,
              ...(isCompared && side === 0 && { event: undefined, level, against: level }),
            });
          return (
            <p key={level} data-reason>
              <b>
                {hasRule ? (
                  <>Why?{facts && <DecidingLine read={facts} />}</>
                ) : (
                  <button type="button" title="Show the read rule (Y)" onClick={open}>
                    {isCompared ? `Why, at ${levelWords(level)}?` : 'Why?'}
                  </button>
                )}
              </b>{' '}
              {reason}
            </p>
          );
        })}
      </div>
    </div>
  );
}
