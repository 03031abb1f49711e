import { expect, test } from 'vitest';
import type { ClassState } from '../../../base/class/class-store.ts';
import { questionView } from './question-view.ts';

const lead = (step: number, id = 'ferry') =>
  ({ number: 1, status: 'leading', person: 'eva', at: { lesson: { id, step } } }) as const;
const vote = (status: 'open' | 'closed' | 'shown') => ({
  id: 'q',
  lesson: 'ferry',
  step: 5,
  status,
  round: 1,
  answered: 1,
});

test.each<[string, Partial<ClassState>, string, string]>([
  ['just after a reload', { status: 'unknown' }, 'alone', 'alone'],
  ['while connecting', { status: 'connecting' }, 'ready', 'ready'],
  ['before the vote', {}, 'ready', 'ready'],
  ['ahead of the presenter', { lead: lead(3), isAside: true }, 'ready', 'revealed'],
  ['aside during the vote', { question: vote('open'), isAside: true }, 'open', 'open'],
  ['after the vote', { question: vote('closed') }, 'closed', 'closed'],
  ['after the reveal', { question: vote('shown') }, 'revealed', 'revealed'],
  ['behind the presenter', { question: vote('closed'), lead: lead(6) }, 'alone', 'closed'],
  [
    'closed, after a change of subject',
    { question: vote('closed'), lead: lead(1, 'other') },
    'alone',
    'closed',
  ],
  ['cut off before voting', { question: vote('open'), status: 'cut' }, 'open', 'open'],
  ['cut off after the vote', { question: vote('closed'), status: 'cut' }, 'alone', 'closed'],
  ['with a server that never answered', { status: 'unreachable' }, 'alone', 'revealed'],
  [
    'in a pause',
    { lead: { ...lead(5), at: { ...lead(5).at, isPaused: true } } },
    'alone',
    'revealed',
  ],
  ['in another lesson', { lead: lead(1, 'other') }, 'alone', 'revealed'],
  ['without a connection', { status: 'cut' }, 'alone', 'revealed'],
  ['cut off after voting', { question: vote('open'), status: 'cut', mine: 0 }, 'open', 'open'],
  [
    'aside while the presenter is away',
    { lead: { ...lead(5), status: 'away' }, isAside: true },
    'alone',
    'revealed',
  ],
])('a question %s, without and with an own answer', (_, change, unanswered, answered) => {
  const state: ClassState = {
    status: 'connected',
    isAside: false,
    isLeading: false,
    lead: lead(5),
    ...change,
  };
  expect(questionView(state, 'ferry', 5).status).toBe(unanswered);
  expect(questionView(state, 'ferry', 5, { mine: 0 }).status).toBe(answered);
});

test('the answer to a vote that another has replaced waits until the student asks for it', () => {
  const state: ClassState = {
    status: 'connected',
    isAside: true,
    isLeading: false,
    lead: lead(1, 'other'),
  };
  const kept = { mine: 0, isVote: true };
  expect(questionView(state, 'ferry', 5, kept)).toEqual({
    status: 'closed',
    mine: 0,
    mayReveal: true,
  });
  expect(questionView(state, 'ferry', 5, { ...kept, isShown: true }).status).toBe('revealed');
});
