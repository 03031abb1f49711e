/** The actions of presenters and followers. Outside a class they send nothing. */
import type {
  QuestionBody,
  QuestionState,
  QuestionStatus,
  SolutionBody,
} from '@stormglass/contract';
import { oneAtATime } from '@stormglass/core';
import { call, type Method } from './api.ts';
import { sendReliably } from './class-link.ts';
import { classStore } from './class-store.ts';

export { answer, holdAnswer, lead, tap } from './class-link.ts';

const { getState, setState } = classStore;

export const reportStep = (step: number | undefined): void => setState({ step });

/** The followers stay at the last place, and are free to continue alone. */
export const stopLeading = (): void => setState({ isLeading: false });

const inTurn = oneAtATime();

/** Changes go out one by one, so that keys pressed in quick succession keep their order. */
function changeQuestion(method: Method, path: () => string, body: unknown) {
  return inTurn(async () => {
    const before = getState().question;
    const response = await call<QuestionState>(method, path(), body);
    if (!response.ok) setState({ refusal: response.problem.detail });
    else if (getState().question === before) setState({ question: response.value });
    // Followers no longer see the question that a new one replaces.
    if (response.ok && before?.status === 'open' && before.id !== response.value.id)
      await call('PATCH', `/questions/${before.id}`, { status: 'closed' });
    return response;
  });
}

export const openQuestion = (body: QuestionBody) =>
  changeQuestion('POST', () => '/questions', body);

/** Opening the current question again starts a second vote. */
export const setQuestionStatus = (status: QuestionStatus) =>
  changeQuestion('PATCH', () => `/questions/${getState().question?.id}`, { status });

export function submitSolution(lesson: string, work: SolutionBody): void {
  sendReliably(`/lessons/${encodeURIComponent(lesson)}/mine`, work);
}
