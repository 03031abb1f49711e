/** The answers of a question as a radio group, and after the reveal their counts and explanations. */
import type { Answer } from '@stormglass/lessons';
import { Check } from 'lucide-react';
import { useEffect, useId, useRef } from 'react';
import { AnswerGroup, AnswerRadio, numberOf } from '../../../base/class/AnswerGroup.tsx';
import { useNextTab } from '../../../base/class/use-next-tab.ts';
import { Phrase } from '../prose/Prose.tsx';
import type { QuestionView } from './question-view.ts';
import styles from '../Cards.module.css';

interface AnswersProps {
  readonly label: string;
  readonly answers: readonly Answer[];
  readonly view: QuestionView;
  readonly onChoose: (index: number) => void;
}

export function Answers({ label, answers, view, onChoose }: AnswersProps) {
  const { status, mine, counts, before } = view;
  const id = useId();
  const group = useNextTab<HTMLDivElement>(
    status === 'open' && mine === undefined ? label : undefined,
  );
  const isRevealed = status === 'revealed';
  const wasRevealed = useRef(isRevealed);
  // The explanations may push the right answer out of a small window.
  useEffect(() => {
    if (!wasRevealed.current)
      group.current?.querySelector('[data-look="right"]')?.scrollIntoView({ block: 'nearest' });
    wasRevealed.current = isRevealed;
  }, [isRevealed, group]);
  const mayChoose = status === 'alone' || status === 'open';
  return (
    <AnswerGroup
      groupRef={group}
      label={label}
      mayChoose={mayChoose}
      className={`${styles['cards']} ${status === 'open' || status === 'closed' ? styles['docked'] : ''}`}
    >
      {answers.map(({ text, isRight, why }, index) => {
        const isMine = index === mine;
        const look = !isRevealed ? isMine && 'chosen' : isRight ? 'right' : isMine && 'mistaken';
        const verdict = [isMine && 'your answer', isRight ? 'right' : 'wrong']
          .filter(Boolean)
          .join(', ');
        return (
          <div
            key={index}
            className={styles['card']}
            data-look={look}
            data-waiting={!mayChoose && !isRevealed}
          >
            <AnswerRadio
              index={index}
              mine={mine}
              mayChoose={mayChoose}
              onChoose={onChoose}
              className={styles['head']}
              aria-describedby={isRevealed ? `${id}-${index}` : undefined}
            >
              <span className={styles['number']}>
                {look === 'right' ? (
                  <Check size={20} strokeWidth={3} role="img" aria-label={numberOf(index)} />
                ) : (
                  numberOf(index)
                )}
              </span>
              <span className={styles['title']}>
                <Phrase prose={text} />
                {isRevealed && look && <small>{verdict}</small>}
              </span>
              {isRevealed && counts && (
                <span className={styles['count']}>
                  {counts[index]}
                  <span className="visually-hidden"> chose it</span>
                  {before && <small>before: {before[index]}</small>}
                </span>
              )}
            </AnswerRadio>
            {isRevealed && (
              <div id={`${id}-${index}`} className={styles['why']}>
                <Phrase prose={why} />
              </div>
            )}
          </div>
        );
      })}
    </AnswerGroup>
  );
}
