/** The one sentence that a follower needs now, with what can be done about it. */
import { useEffect, useState } from 'react';
import { withBase } from '../address/base-path.ts';
import { tabStorage } from '../storage/safe-storage.ts';
import { TouchButton } from '../ui/TouchButton.tsx';
import { announce } from './announce.ts';
import { goBack } from './aside.ts';
import {
  type ClassState,
  classStore,
  hasPresenter,
  isInClass,
  mayPresent,
  useClass,
} from './class-store.ts';
import { Dock } from './Dock.tsx';
import { useNextTab } from './use-next-tab.ts';

export interface LessonActions {
  /** Saves the open lesson as a file. Absent where no lesson is open. */
  readonly onSave?: (() => void) | undefined;
  /** Shows the steps that a latecomer has missed. */
  readonly onCatchUp?: (() => void) | undefined;
}

interface Notice {
  readonly text: string;
  readonly action?: readonly [label: string, run: () => void] | undefined;
  /** Set for a question: identifies its vote. */
  readonly vote?: string;
}

function endNotice({ lead }: ClassState, { onSave }: LessonActions): Notice {
  const text = lead?.status === 'over' ? 'The class is over.' : 'You are no longer in the class.';
  return onSave
    ? { text: `${text} Keep this lesson?`, action: ['Save as a file', onSave] }
    : { text };
}

function cutText(state: ClassState, { onSave }: LessonActions): string {
  if (mayPresent(state)) return 'No connection. The class catches up when it is back.';
  const advice = onSave ? ' Continue: this lesson is on your phone.' : '';
  return `No connection.${advice} Your answer is sent later.`;
}

/** Joining leads to the list of lessons, which says so immediately, also to those with Edit. */
function isWaiting(state: ClassState, { onSave }: LessonActions): boolean {
  if (state.lead?.at !== undefined || mayPresent(state) || onSave) return false;
  if (location.pathname === withBase('/learn')) return isInClass(state);
  return state.status === 'connected' && state.me?.role === 'follow';
}

function noticeOf(state: ClassState, actions: LessonActions): Notice | undefined {
  const { status, lead, question, isAside, refusal, lateStep } = state;
  if (status === 'over' || (lead?.status === 'over' && !mayPresent(state)))
    return endNotice(state, actions);
  if (status === 'cut') return { text: cutText(state, actions) };
  if (refusal !== undefined) return { text: refusal };
  if (isWaiting(state, actions))
    return { text: 'You are in. This page follows as soon as the class begins.' };
  if (!hasPresenter(state)) return undefined;
  if (isAside) {
    if (question?.status !== 'open' || state.mine !== undefined) return undefined;
    const vote = `${question.id} ${question.round}`;
    return { text: `${lead?.by} asks something.`, action: ['Answer', goBack], vote };
  }
  if (lead?.status === 'away')
    return { text: `${lead.by} will be back. Stay here, or look around by yourself.` };
  if (lateStep === undefined || actions.onCatchUp === undefined) return undefined;
  const missed = lateStep === 2 ? 'Step 1' : `Steps 1 to ${lateStep - 1}`;
  return {
    text: `You are at step ${lateStep}.`,
    action: [`${missed} in two minutes`, actions.onCatchUp],
  };
}

const POSTPONED_AS = 'stormglass.postponed-vote';

export function ClassNotice(actions: LessonActions) {
  const notice = noticeOf(
    useClass((state) => state),
    actions,
  );
  if (notice === undefined || notice.vote === tabStorage.getItem(POSTPONED_AS)) return null;
  return <ShownNotice key={notice.vote ?? notice.text} {...notice} />;
}

function ShownNotice({ text, action, vote }: Notice) {
  const [isDismissed, setDismissed] = useState(false);
  const ref = useNextTab<HTMLSpanElement>(vote);
  useEffect(() => announce(text, 'notice'), [text]);
  const dismiss = () => {
    setDismissed(true);
    if (vote !== undefined) tabStorage.setItem(POSTPONED_AS, vote);
    classStore.setState({ refusal: undefined, lateStep: undefined });
  };
  if (isDismissed) return null;
  return (
    <Dock label="Class">
      <p>{text}</p>
      <span ref={ref}>
        {action && (
          <TouchButton variant="primary" onClick={() => action[1]()}>
            {action[0]}
          </TouchButton>
        )}{' '}
        <TouchButton variant="plain" onClick={dismiss}>
          {vote === undefined ? 'Hide' : 'Later'}
        </TouchButton>
      </span>
    </Dock>
  );
}
