/** Decides who opens a step's question: alone one's own answer does, in class the presenter. */
import { type ClassState, hasPresenter, isPaused } from '../../../base/class/class-store.ts';
import type { AnsweredQuestion } from '../state/progress.ts';

export interface QuestionView extends AnsweredQuestion {
  /** `alone`: an answer reveals. `ready`: the presenter has yet to open the question. */
  readonly status: 'alone' | 'ready' | 'open' | 'closed' | 'revealed';
  /** Set where the presenter's reveal may never come, so that the student may ask for the answer. */
  readonly mayReveal?: boolean;
}

export const voteAt = ({ question }: ClassState, lessonId: string, step: number) =>
  question?.lesson === lessonId && question.step === step ? question : undefined;

/** The view of a vote that the presenter alone decides. */
export function ledView(vote: ClassState['question'], mine: number | undefined): QuestionView {
  if (vote === undefined) return { status: 'ready' };
  if (vote.status !== 'shown') return { status: vote.status, mine };
  return { status: 'revealed', isShown: true, mine, counts: vote.counts, before: vote.before };
}

/** The view without a presenter. The answer to a vote stays hidden until the student asks for it. */
function unledView(
  state: ClassState,
  vote: ClassState['question'],
  kept: AnsweredQuestion,
): QuestionView {
  if (kept.isShown === true) return { ...kept, status: 'revealed' };
  if (vote?.status === 'open')
    return { status: 'open', mine: state.mine, mayReveal: state.mine !== undefined };
  if (kept.mine === undefined) return { status: 'alone' };
  return vote !== undefined || kept.isVote === true
    ? { status: 'closed', mine: kept.mine, mayReveal: true }
    : { ...kept, status: 'revealed' };
}

export function questionView(
  state: ClassState,
  lessonId: string,
  step: number,
  kept: AnsweredQuestion = {},
): QuestionView {
  const vote = voteAt(state, lessonId, step);
  const mine = (vote && state.mine) ?? kept.mine;
  if (vote?.status === 'shown') return ledView(vote, mine);
  const isAnswered = mine !== undefined || kept.isShown === true;
  const alone = unledView(state, vote, { ...kept, mine });
  const { lead } = state;
  // A reload during a vote must not show the answer while the page is still finding its class.
  if (state.status === 'unknown') return { status: 'alone' };
  if (state.status === 'connecting') return { status: 'ready' };
  if (state.status !== 'connected' || lead?.status === 'over' || isPaused(state)) return alone;
  if (lead?.status === 'away' && state.isAside) return alone;
  if (vote?.status === 'open') return { status: 'open', mine: state.mine };
  const led = hasPresenter(state) && lead?.at?.lesson?.id === lessonId ? lead.at.lesson : undefined;
  const ledStep = led?.step ?? 1;
  if (ledStep > step || (led === undefined && hasPresenter(state))) return alone;
  if (ledStep === step && (led?.show === 'reveal' || led?.show === 'cut'))
    return { ...kept, mine, status: 'revealed', isShown: true };
  if (vote !== undefined) return ledView(vote, state.mine);
  return led === undefined || (state.isAside && isAnswered) ? alone : { status: 'ready' };
}
