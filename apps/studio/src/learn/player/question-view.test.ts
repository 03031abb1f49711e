import { expect, test } from 'vitest';
import type { ClassState } from '../../class/class-store.ts';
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
  ['behind the presenter', { question: vote('closed'), lead: lead(6) }, 'alone', 'revealed'],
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
