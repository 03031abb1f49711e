/** A question in the presenter's own words, as a follower answers it and as the wall shows it. */
import type { QuestionState } from '@stormglass/contract';
import { type ReactNode, useEffect } from 'react';
import { announce } from './announce.ts';
import { AnswerGroup, AnswerRadio, numberOf } from './AnswerGroup.tsx';
import { answer } from './class-actions.ts';
import { useClass } from './class-store.ts';
import { Dock } from './Dock.tsx';
import { useNextTab } from './use-next-tab.ts';
import styles from './FreeQuestion.module.css';

interface FreeQuestionProps {
  readonly question: QuestionState;
  /** The presenter's controls. With them the question is drawn for a projector and takes no answer. */
  readonly controls?: ReactNode;
}

export function FreeQuestion({ question, controls }: FreeQuestionProps) {
  const { id, round, text, answers = [], status, before } = question;
  const mine = useClass((state) => state.mine);
  const by = useClass((state) => state.lead?.by ?? 'the presenter');
  const isOnWall = controls !== undefined;
  const isOpen = status === 'open';
  const mayChoose = isOpen && !isOnWall;
  const counts = status === 'shown' ? question.counts : undefined;
  const ref = useNextTab<HTMLDivElement>(mayChoose ? `${id} ${round}` : undefined);
  const result = counts?.map((count, index) => `${answers[index]}: ${count}.`).join(' ');
  const spoken = isOpen
    ? `Question: ${text} ${answers.length} answers.`
    : (result ?? 'The question is closed.');
  useEffect(() => announce(spoken, 'question'), [spoken]);
  return (
    <Dock label="Question">
      <div className={styles['question']} data-wall={isOnWall || undefined}>
        <h2>{text}</h2>
        <AnswerGroup groupRef={ref} label={text} mayChoose={mayChoose}>
          {answers.map((option, index) => (
            <AnswerRadio
              key={numberOf(index)}
              index={index}
              mine={mine}
              mayChoose={mayChoose}
              onChoose={answer}
              style={{
                backgroundSize: `${(100 * (counts?.[index] ?? 0)) / (question.answered || 1)}% 6px`,
              }}
            >
              <b>{numberOf(index)}</b> <span>{option}</span>{' '}
              {counts && before && <small>before {before[index]}, now </small>}
              {counts && <strong>{counts[index]}</strong>}
            </AnswerRadio>
          ))}
        </AnswerGroup>
        <footer>
          {controls ?? (
            <p>
              {mine !== undefined && `Your answer is ${numberOf(mine)}. `}
              {mine === undefined && isOpen && 'Choose an answer. '}
              {isOpen
                ? `You may change it until ${by} closes the question.`
                : 'The question is closed.'}
            </p>
          )}
        </footer>
      </div>
    </Dock>
  );
}
