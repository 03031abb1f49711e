/** The sentences of the presenter's footer. Pure. */
import { type Lesson, parseProse, plainText } from '@stormglass/lessons';
import { levelWords } from '../../text/levels.ts';
import { scriptOf } from '../stage/script.ts';
import { turnoutOf, type Vote } from './votes.ts';

export function nextStepWords(lesson: Lesson, step: number): string {
  if (step > lesson.steps.length) return 'That was the lesson. Esc leaves.';
  if (step === lesson.task.step) return 'Which change holds in every order? W shows the wall.';
  const next = lesson.steps[step];
  if (next === undefined) return 'Next: what to remember';
  const { against } = scriptOf(lesson, step + 1, false);
  return against !== undefined && next.story.length === 0 && next.answers === undefined
    ? `Next: the same story at ${levelWords(against)}`
    : `Next: ${plainText(parseProse(next.title))}`;
}

/** For a question that has not been revealed. */
export function voteWords(vote: Vote, here: number): string {
  if (vote.status === 'ready') return 'The next step waits for your answer. Q opens the question.';
  if (vote.status === 'closed') return 'Closed. R reveals, T votes again, N has the counts.';
  const { answered, total } = turnoutOf(vote, here);
  const turnout = total === vote.hands.length ? 'H counts hands.' : `${answered} of ${total}.`;
  return `${vote.isRepeat ? 'Talk to your neighbour. ' : ''}${turnout} R reveals.`;
}
