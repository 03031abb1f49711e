/** The class as this tab knows it. */
import type { LeadState, PersonDetail, QuestionState, RoundsState } from '@stormglass/contract';
import { createStore, useStore } from 'zustand';

export interface ClassState {
  /**
   * `none`: nobody is signed in, or the server has no class. `cut`: the server has been silent for 2 s.
   * `over`: the sign-in has ended. `unreachable`: the server has yet to say whether there is a class.
   */
  readonly status: 'unknown' | 'unreachable' | 'none' | 'connecting' | 'connected' | 'cut' | 'over';
  /** Whether the class comes over HTTP, because no WebSocket opens. */
  readonly isPolling?: boolean;
  readonly me?: PersonDetail | undefined;
  readonly lead?: LeadState | undefined;
  readonly question?: (QuestionState & { readonly number?: number }) | undefined;
  readonly people?: { readonly here: number; readonly aside: number } | undefined;
  /** The own answer to `question`, even while it waits to be sent. */
  readonly mine?: number | undefined;
  readonly rounds?: RoundsState | undefined;
  /** The round of a tap that the server has not confirmed yet. */
  readonly tappedRound?: number | undefined;
  readonly isAside: boolean;
  /** Whether this tab is presenting. */
  readonly isLeading: boolean;
  /** The step of the lesson that this tab shows. */
  readonly step?: number | undefined;
  /** The step at which a latecomer came in, until the presenter or the latecomer leaves it. */
  readonly lateStep?: number | undefined;
  /** Why the server refused the latest answer, solution, question or tap. */
  readonly refusal?: string | undefined;
}

export const classStore = createStore<ClassState>(() => ({
  status: 'unknown',
  isAside: false,
  isLeading: false,
}));

export const useClass = <T>(select: (state: ClassState) => T): T => useStore(classStore, select);

export const isInClass = ({ status }: ClassState): boolean =>
  status === 'connecting' || status === 'connected' || status === 'cut';

export const isSeekingClass = ({ status }: ClassState): boolean =>
  status === 'unknown' || status === 'unreachable';

export const isPaused = ({ lead }: ClassState): boolean => lead?.at?.isPaused === true;

export const mayPresent = ({ me }: ClassState): boolean =>
  me?.role === 'present' || me?.role === 'owner';

/** Whether somebody else leads the class, even if that person is away or out of reach. */
export function hasPresenter(state: ClassState): boolean {
  const { lead, me, isLeading } = state;
  const isLed = lead?.status === 'leading' || lead?.status === 'away';
  return isLed && !isPaused(state) && isInClass(state) && !isLeading && lead.person !== me?.person;
}

/** Whether the presenter decides what this tab shows. */
export const isWithPresenter = (state: ClassState): boolean =>
  hasPresenter(state) && state.status === 'connected' && !state.isAside;

/** The current question, if it belongs to no lesson and the class has not moved on since. */
export function freeQuestionOf({ question, lead }: ClassState): QuestionState | undefined {
  if (question?.text === undefined || question.lesson !== undefined) return undefined;
  const isPassed = (lead?.number ?? 0) > (question.number ?? Infinity);
  const isDone =
    question.status === 'shown' ||
    lead?.at?.lesson !== undefined ||
    lead?.at?.lecture !== undefined ||
    lead?.at?.buy === true ||
    lead?.at?.isPaused === true;
  return isDone && isPassed ? undefined : question;
}
