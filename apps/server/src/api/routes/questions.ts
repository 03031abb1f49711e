/**
 * `/api/v1/questions`.
 */
import {
  answerQuestionRoute,
  changeQuestionRoute,
  getQuestionRoute,
  hasRole,
  openQuestionRoute,
} from '@stormglass/contract';
import { type Question, shown } from '@stormglass/control';
import { type Result, succeed } from '@stormglass/core';
import type { Classroom } from '../../class/classroom/classroom.ts';
import { questionFor } from '../../class/classroom/question.ts';
import { answerResult, type HttpAnswer, privateJson, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';

const detailAnswer = { description: 'The question, as the caller may see it.' };
const common = {
  tag: 'Class',
  answers: { 200: detailAnswer },
  problems: ['question-not-found'],
} as const;
const asking = { ...common, needs: 'present', action: 'Asking the class' } as const;

async function withQuestion(
  { questions, signIns }: Classroom,
  { param, caller }: EndpointInput,
  then: (found: Question) => Result<Question> | Promise<Result<Question>>,
): Promise<HttpAnswer> {
  const found = questions.get(param('id'));
  if (found === undefined)
    return refuse(problemFor('question-not-found', `There is no question ${shown(param('id'))}.`));
  return answerResult(await then(found), (question) => {
    const voters = hasRole(caller, 'present') ? [...question.votes.keys()] : undefined;
    const people = voters
      ?.flatMap((id) => signIns.find(id) ?? [])
      .map(({ person: id, name }) => ({ id, name }));
    return privateJson(200, { ...questionFor(caller, question), people });
  });
}

export function questionRoutes(classroom: Classroom): readonly Endpoint[] {
  const { questions } = classroom;
  return [
    bodyEndpoint({
      ...asking,
      ...openQuestionRoute,
      summary: "Open a lesson's question, or one of your own",
      answers: { 201: detailAnswer },
      problems: [],
      handle: async ({ caller }, body) =>
        answerResult(await questions.open(body), (question) =>
          privateJson(201, questionFor(caller, question)),
        ),
    }),
    bodyEndpoint({
      ...asking,
      ...changeQuestionRoute,
      summary: 'Close a question, show its counts, or vote again',
      description:
        'Opening a closed or shown question starts a new vote. The first vote is kept as `before`.',
      handle: (input, { status }) =>
        withQuestion(classroom, input, (found) => questions.setStatus(found, status)),
    }),
    endpoint({
      ...common,
      ...getQuestionRoute,
      needs: 'follow',
      summary: 'A question and its votes',
      handle: (input) => withQuestion(classroom, input, succeed),
    }),
    bodyEndpoint({
      ...common,
      ...answerQuestionRoute,
      needs: 'follow',
      summary: 'Answer a question',
      description: 'Each person has one vote, and may change it while the question is open.',
      problems: ['question-not-found', 'question-closed'],
      handle: (input, body) =>
        withQuestion(classroom, input, (found) =>
          questions.answer(found, input.caller.person, body),
        ),
    }),
  ];
}
