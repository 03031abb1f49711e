/** The sentences of the presenter's footer. Pure. */
import { type Lesson, plainText } from '@stormglass/lessons';
import { levelWords } from '../../../base/text/levels.ts';
import { scriptOf } from '../stage/script.ts';
import { turnoutOf, type Vote } from './votes.ts';

export function nextStepWords(lesson: Lesson, step: number): string {
  if (step > lesson.steps.length) return 'That was the lesson.';
  if (step === lesson.task?.step) return 'Which change holds in every order?';
  const next = lesson.steps[step];
  if (next === undefined) return 'Next: what to remember';
  const { against } = scriptOf(lesson, step + 1, false);
  return against !== undefined && next.story.length === 0 && next.answers === undefined
    ? `Next: the same story at ${levelWords(against)}`
    : `Next: ${plainText(next.title)}`;
}

/** For a question that has not been revealed. */
export function voteWords(vote: Vote, here: number): string {
  if (vote.status === 'ready') return 'Next: the class votes';
  if (vote.status === 'closed') return 'The vote is closed. N has the counts.';
  const { answered, total } = turnoutOf(vote, here);
  const turnout =
    total === vote.hands.length ? 'H counts hands.' : `${answered} of ${total} voted.`;
  return `${vote.isRepeat ? 'Talk to your neighbour. ' : ''}${turnout}`;
}

/** The short form, beside the question. Empty while there is nothing to count. */
export function turnoutWords(vote: Vote, here: number): string {
  const { answered, total } = turnoutOf(vote, here);
  if (total > vote.hands.length) return `${answered} of ${total} have voted`;
  if (answered > 0) return answered === 1 ? '1 hand' : `${answered} hands`;
  return '';
}

/** A button of the footer: the key that it stands for, and its label. */
export type DueButton = readonly [key: string, label: string];

/** The last button is the one that is due, so that a finger can stay in one place. */
export const voteButtons: Readonly<Record<Vote['status'], readonly DueButton[]>> = {
  ready: [['q', 'Open the vote']],
  open: [
    ['q', 'Close'],
    ['r', 'Reveal'],
  ],
  closed: [
    ['t', 'Second vote'],
    ['r', 'Reveal'],
  ],
  shown: [['ArrowRight', 'Continue']],
};

export function listButtons(lesson: Lesson, step: number): readonly DueButton[] {
  if (step > lesson.steps.length) return [['Escape', 'Leave']];
  return [['w', 'Show the wall'], ...voteButtons.shown];
}
