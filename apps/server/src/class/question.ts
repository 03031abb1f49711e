/**
 * A question with its votes, and how much of it each person sees.
 */
import {
  type ClassExport,
  hasRole,
  type PersonDetail,
  type QuestionState,
} from '@stormglass/contract';
import * as z from 'zod';

/** The index of the answer, by person. */
const votesRecord = z.map(z.string(), z.number());
type Votes = z.infer<typeof votesRecord>;

export const questionRecord = z.object({
  id: z.string(),
  subject: z.union([
    z.object({ lesson: z.string(), step: z.number() }),
    z.object({ text: z.string(), answers: z.array(z.string()) }),
  ]),
  answerCount: z.number(),
  status: z.enum(['open', 'closed', 'shown']),
  round: z.number(),
  /** Rises whenever the question is opened or shown. Followers see the question of the highest rank. */
  rank: z.number(),
  votes: votesRecord,
  votesBefore: votesRecord,
});
export type Question = z.infer<typeof questionRecord>;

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
