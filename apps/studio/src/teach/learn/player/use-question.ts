import type { Lesson } from '@stormglass/lessons';
import { useEffect } from 'react';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { answer, holdAnswer } from '../../../base/class/class-actions.ts';
import { useClass } from '../../../base/class/class-store.ts';
import { type AnsweredQuestion, changeProgress, useProgress } from '../state/progress.ts';
import { questionView, type QuestionView, voteAt } from './question-view.ts';

const keep = (lesson: Lesson, step: number, question: AnsweredQuestion): void =>
  changeProgress(lesson, ({ questions }) => ({
    questions: { ...questions, [step]: { ...questions[step], ...question } },
  }));

function noteFor({ status, mine }: QuestionView, round = 1, by = 'the presenter'): string {
  const yours = mine === undefined ? '' : `Your answer is ${numberOf(mine)}. `;
  switch (status) {
    case 'revealed':
      return '';
    case 'ready':
      return `Think about it. You can answer when ${by} opens the question.`;
    case 'closed':
      return `${yours}The question is closed. Wait until ${by} shows the answer.`;
    case 'open':
    case 'alone':
      if (mine !== undefined) return `${yours}You may change it until ${by} closes the question.`;
      return round > 1
        ? 'Talk to your neighbour, then answer again.'
        : 'The next step waits for your answer.';
  }
}

/** The question of a step, if it has one. A presenter's reveal is kept for later visits. */
export function useQuestion(lesson: Lesson, step: number) {
  const state = useClass((all) => all);
  const view = questionView(state, lesson.id, step, useProgress(lesson).questions[step]);
  const { isShown, mine } = view;
  const vote = voteAt(state, lesson.id, step);
  const answers = lesson.steps[step - 1]?.answers;
  useEffect(() => {
    if (isShown !== true) return;
    keep(lesson, step, {
      isShown,
      mine,
      ...(vote && { counts: vote.counts, before: vote.before }),
    });
  }, [lesson, step, isShown, mine, vote]);
  if (answers === undefined) return undefined;
  const isVoting = vote !== undefined && (view.status === 'open' || view.status === 'closed');
  return {
    view,
    answers,
    note: noteFor(view, vote?.round, state.lead?.by),
    tally: isVoting
      ? `${vote.answered} of ${Math.max(state.people?.here ?? 0, vote.answered)} answers`
      : undefined,
    reveal: view.mayReveal === true ? () => keep(lesson, step, { isShown: true }) : undefined,
    choose: (index: number) => {
      keep(lesson, step, { mine: index, isVote: vote !== undefined, isShown: false });
      if (vote !== undefined) answer(index);
      else if (state.status !== 'connected') holdAnswer(lesson.id, step, index);
    },
  };
}
