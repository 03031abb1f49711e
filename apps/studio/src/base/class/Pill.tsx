/** The class in a top bar: whether one is with the presenter, the own name, and Invite for presenters. */
import { RefreshCw } from 'lucide-react';
import { lazy, Suspense, useEffect } from 'react';
import { useCommandKeys } from '../ui/commands.ts';
import { openLiveRegion } from './announce.ts';
import { goBack, setAside } from './aside.ts';
import {
  type ClassState,
  freeQuestionOf,
  hasPresenter,
  isInClass,
  mayPresent,
  useClass,
} from './class-store.ts';
import { ClassNotice, type LessonActions } from './ClassNotice.tsx';
import { FreeQuestion } from './FreeQuestion.tsx';
import { NameMenu } from './NameMenu.tsx';
import styles from './Pill.module.css';

const InviteButton = lazy(async () => {
  // Without the server nobody can be invited, and the page must continue.
  const loaded = await import('./invite/InviteButton.tsx').catch(() => undefined);
  return { default: () => loaded && <loaded.InviteButton /> };
});

export function Pill(actions: LessonActions) {
  const state = useClass((whole) => whole);
  const { me, status, isAside, isLeading } = state;
  useEffect(() => void openLiveRegion(), []);
  const question = freeQuestionOf(state);
  const isAsked = hasPresenter(state) ? !isAside : !mayPresent(state);
  return (
    <>
      {me !== undefined && (
        <div className={styles['bar']} data-class-tools>
          {(hasPresenter(state) || status === 'cut') && <FollowButton state={state} />}
          <Suspense>{mayPresent(state) && !isLeading && <InviteButton />}</Suspense>
          {isInClass(state) && me.until !== null && <NameMenu me={me} />}
        </div>
      )}
      <ClassNotice {...actions} />
      {question !== undefined && isAsked && <FreeQuestion question={question} />}
    </>
  );
}

function lookOf({ status, isAside, lead }: ClassState) {
  if (status === 'cut') return { status: 'cut', text: 'On my own' };
  if (isAside) return { status: 'aside', text: `Back to ${lead?.by}` };
  return lead?.status === 'away'
    ? { status: 'away', text: `${lead.by} is away` }
    : { status: 'with', text: `With ${lead?.by}` };
}

/** One button for all states, so that it keeps the focus when the state changes. */
function FollowButton({ state }: { readonly state: ClassState }) {
  const { isAside, isPolling, question, mine } = state;
  const { status, text } = lookOf(state);
  const isCut = status === 'cut';
  useCommandKeys({ 'back-to-presenter': goBack });
  return (
    <button
      type="button"
      className={styles['pill']}
      data-follow={status}
      data-asked={(isAside && question?.status === 'open' && mine === undefined) || undefined}
      data-testid="class-pill"
      title={isCut ? 'No connection' : isAside ? 'Key G' : 'Press to look around by yourself'}
      aria-keyshortcuts={isAside ? 'G' : undefined}
      aria-disabled={isCut}
      onClick={() => isCut || setAside(!isAside)}
    >
      <span>
        <span className="ellipsis">{text}</span>
        {isPolling === true && !isCut && (
          <RefreshCw size={12} role="img" aria-label="(slower connection)" />
        )}
      </span>
    </button>
  );
}
