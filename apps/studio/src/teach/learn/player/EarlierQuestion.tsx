/** Keeps the right answer and one's own in sight while the story of their question continues. */
import type { Lesson } from '@stormglass/lessons';
import { Check } from 'lucide-react';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { Phrase } from '../prose/Prose.tsx';
import { questionOf } from '../prose/question-of.ts';
import { useQuestion } from './use-question.ts';
import cards from '../Cards.module.css';
import styles from '../Player.module.css';

export function EarlierQuestion({
  lesson,
  step,
}: {
  readonly lesson: Lesson;
  readonly step: number;
}) {
  const index = lesson.steps
    .slice(0, step)
    .findLastIndex(
      ({ answers, story }) =>
        answers !== undefined || story.some(({ begins }) => begins !== undefined),
    );
  const asked = lesson.steps[index];
  const question = useQuestion(lesson, index + 1);
  if (asked === undefined || question?.view.status !== 'revealed') return null;
  const { mine, counts } = question.view;
  return (
    <section className={styles['earlier']}>
      <h2>
        Step {index + 1} asked: {questionOf(asked)}
      </h2>
      {question.answers.map(
        ({ text, why, isRight }, at) =>
          (isRight || at === mine) && (
            <div key={at} className={cards['card']} data-look={isRight ? 'right' : 'mistaken'}>
              <p className={cards['head']}>
                <span className={cards['number']}>
                  {isRight ? <Check size={20} strokeWidth={3} /> : numberOf(at)}
                </span>
                <span className={cards['title']}>
                  <Phrase prose={text} />
                  <small>{isRight ? 'right' : 'your answer'}</small>
                </span>
                <span className={cards['count']}>{counts?.[at]}</span>
              </p>
              <div className={cards['why']}>
                <Phrase prose={why} />
              </div>
            </div>
          ),
      )}
    </section>
  );
}
