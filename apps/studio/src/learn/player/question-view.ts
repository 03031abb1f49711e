/** Decides who opens a step's question: alone one's own answer does, in class the presenter. */
import { type ClassState, hasPresenter } from '../../class/class-store.ts';
import type { AnsweredQuestion } from '../state/progress.ts';

export interface QuestionView extends AnsweredQuestion {
  /** `alone`: an answer reveals. `ready`: the presenter has yet to open the question. */
  readonly status: 'alone' | 'ready' | 'open' | 'closed' | 'revealed';
}

export const voteAt = ({ question }: ClassState, lessonId: string, step: number) =>
  question?.lesson === lessonId && question.step === step ? question : undefined;

export function questionView(
  state: ClassState,
  lessonId: string,
  step: number,
  kept: AnsweredQuestion = {},
): QuestionView {
  const vote = voteAt(state, lessonId, step);
  const mine = (vote && state.mine) ?? kept.mine;
  if (vote?.status === 'shown') {
    return { status: 'revealed', isShown: true, mine, counts: vote.counts, before: vote.before };
  }
  const isAnswered = mine !== undefined || kept.isShown === true;
  const alone: QuestionView = { ...kept, mine, status: isAnswered ? 'revealed' : 'alone' };
  const { lead } = state;
  // A reload during a vote must not show the answer while the page is still finding its class.
  if (state.status === 'unknown') return { status: 'alone' };
  if (state.status === 'connecting') return { status: 'ready' };
  // Nor must a short outage: the answer then waits for a press.
  if (state.status === 'cut' && vote !== undefined && kept.isShown !== true) {
    return state.mine === undefined ? { status: 'alone' } : { status: vote.status, mine };
  }
  if (state.status !== 'connected' || lead?.status === 'over') return alone;
  if (lead?.status === 'away' && state.isAside) return alone;
  if (vote?.status === 'open') return { status: 'open', mine: state.mine };
  const led = hasPresenter(state) && lead?.at?.lesson?.id === lessonId ? lead.at.lesson : undefined;
  const ledStep = led?.step ?? 1;
  if (ledStep > step || (led === undefined && hasPresenter(state))) return alone;
  if (ledStep === step && (led?.show === 'reveal' || led?.show === 'cut'))
    return { ...alone, status: 'revealed', isShown: true };
  if (vote !== undefined) return { status: 'closed', mine: state.mine };
  return led === undefined || (state.isAside && isAnswered) ? alone : { status: 'ready' };
}
