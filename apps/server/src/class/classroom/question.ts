/**
 * A question with its votes, and how much of it each person sees.
 */
import {
  type ClassExport,
  hasRole,
  type PersonDetail,
  type QuestionState,
} from '@stormglass/contract';
import type { Question, Votes } from '@stormglass/control';

function countsOf(votes: Votes, answerCount: number): number[] {
  const counts = Array.from({ length: answerCount }, () => 0);
  for (const answer of votes.values()) counts[answer] = (counts[answer] ?? 0) + 1;
  return counts;
}

function stateOf(
  question: Question,
  shows: { readonly counts: boolean; readonly before: boolean },
): QuestionState {
  const { id, subject, status, round, votes, votesBefore, answerCount } = question;
  return {
    id,
    ...subject,
    status,
    round,
    answered: votes.size,
    counts: shows.counts ? countsOf(votes, answerCount) : undefined,
    before: shows.before && votesBefore.size > 0 ? countsOf(votesBefore, answerCount) : undefined,
  };
}

/** Nobody sees the counts of an open vote, so that nobody copies the majority. */
export function questionFor(viewer: PersonDetail, question: Question): QuestionState {
  const mayCount = question.status === 'shown' || hasRole(viewer, 'present');
  return {
    ...stateOf(question, { counts: mayCount && question.status !== 'open', before: mayCount }),
    mine: question.votes.get(viewer.person),
  };
}

const listOf = (votes: Votes) => Array.from(votes, ([person, answer]) => ({ person, answer }));

export const exportQuestion = (question: Question): ClassExport['questions'][number] => ({
  ...stateOf(question, { counts: true, before: true }),
  votes: listOf(question.votes),
  votesBefore: listOf(question.votesBefore),
});
