/** Says in the live region what changes on the screen without a move of the focus. */
import { type Lesson, plainText } from '@stormglass/lessons';
import { useEffect, useRef } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { classStore, isWithPresenter } from '../../../base/class/class-store.ts';
import { questionOf } from '../prose/question-of.ts';
import type { useQuestion } from './use-question.ts';

type Question = ReturnType<typeof useQuestion>;

const COUNT_WORDS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six'];

function stepSentence(lesson: Lesson, number: number): string {
  const state = classStore.getState();
  const step = lesson.steps[number - 1];
  const leader = isWithPresenter(state) ? state.lead?.by : undefined;
  if (step === undefined)
    return leader === undefined
      ? lesson.task
        ? 'Why it holds.'
        : 'Summary.'
      : `${leader} goes to the reveal.`;
  const place = leader === undefined ? `Step ${number}.` : `${leader} goes to step ${number}.`;
  if (step.answers === undefined) return `${place} ${plainText(step.title)}`;
  const { length } = step.answers;
  return `${place} Question: ${questionOf(step)} ${COUNT_WORDS[length] ?? length} answers.`;
}

function questionSentence({ view, answers, note }: NonNullable<Question>): string {
  if (view.status === 'open' && view.mine === undefined) return `The question is open. ${note}`;
  const right = answers.find(({ isRight }) => isRight);
  if (view.status !== 'revealed' || right === undefined) return note;
  const mine = answers[view.mine ?? -1];
  if (mine === right) return `Right. ${plainText(right.why)}`;
  const wrong = mine === undefined ? '' : `Wrong. ${plainText(mine.why)} `;
  return `${wrong}The right answer: ${plainText(right.text)}.`;
}

export function useNarration(lesson: Lesson, step: number, question: Question): void {
  const sentence = question && questionSentence(question);
  const narratedStep = useRef<number>(undefined);
  useEffect(() => {
    if (narratedStep.current !== step) announce(stepSentence(lesson, step));
    else if (sentence !== undefined) announce(sentence, 'question');
    narratedStep.current = step;
  }, [lesson, step, sentence]);
}
