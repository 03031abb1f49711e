/** Chooses between the list, the player, the presenter's view, the hand-out and the class's rounds. */
import { useEffect, useState } from 'react';
import { mayPresent, useClass } from '../../base/class/class-store.ts';
import { useFollowing } from '../../base/class/use-following.ts';
import { TouchButton } from '../../base/ui/TouchButton.tsx';
import { engineSource } from './engine/engine-source.ts';
import { Frame, RouteLink } from './Frame.tsx';
import { LessonList } from './list/LessonList.tsx';
import { Player } from './player/Player.tsx';
import { digestOfLesson, refreshList } from './state/library.ts';
import { showNotice } from './state/notice.ts';
import { navigate, placeOf, routeStore, useRoute } from './state/route.ts';
import { useLesson } from './state/use-lesson.ts';
import styles from './Frame.module.css';

export function LearnApp() {
  const { id, isBuying } = useRoute();
  const isSignedIn = useClass(({ me }) => me !== undefined);
  const isList = id === undefined;
  useEffect(() => {
    if (isSignedIn) void refreshList();
  }, [isSignedIn, isList]);
  const isPresenter = useClass(
    (state) => mayPresent(state) || ['none', 'unreachable'].includes(state.status),
  );
  // The other views load behind the engine, so that they are there when the network is not.
  useEffect(() => {
    void engineSource.then(() =>
      Promise.allSettled(isPresenter ? [loadPaper(), loadPresenter()] : [loadPaper()]),
    );
  }, [isPresenter]);
  useFollowing(({ lesson, buy }) => {
    if (routeStore.getState().view === 'present') return true;
    if (lesson !== undefined) navigate({ id: lesson.id }, placeOf(lesson));
    else if (buy === true) navigate({ isBuying: true });
    return lesson !== undefined || buy === true;
  });
  if (isBuying === true) return <Buying />;
  return isList ? <LessonList /> : <OpenLesson key={id} id={id} />;
}

const loadPresenter = () => import('./present/Presenter.tsx');
const loadPaper = () => import('./paper/Paper.tsx');

const loadPhone = () => import('./buy/BuyPhone.tsx');
const loadWall = () => import('./buy/BuyWall.tsx');

const backToPlayer = (): void => navigate({ id: routeStore.getState().id });

/** Loads a view when it is first wanted. If that fails, the player stays and says so. */
function useView<Module>(isWanted: boolean, load: () => Promise<Module>): Module | undefined {
  const [loaded, setLoaded] = useState<Module>();
  useEffect(() => {
    if (!isWanted) return;
    load().then(setLoaded, () => {
      backToPlayer();
      showNotice('That view needs the server. Connect, then reload the page.');
    });
  }, [isWanted, load]);
  return isWanted ? loaded : undefined;
}

function Buying() {
  const isWall = useRoute().view === 'present';
  const wall = useView(isWall, loadWall);
  const phone = useView(!isWall, loadPhone);
  return wall === undefined ? phone && <phone.BuyPhone /> : <wall.BuyWall onLeave={backToPlayer} />;
}

function OpenLesson({ id }: { readonly id: string }) {
  const { lesson, failure } = useLesson(id);
  const { view } = useRoute();
  const present = useView(view === 'present', loadPresenter);
  const paper = useView(view === 'paper', loadPaper);
  if (lesson === undefined) return <Missing failure={failure} />;
  if (view === undefined) return <Player key={digestOfLesson(lesson)} lesson={lesson} />;
  if (paper !== undefined) return <paper.Paper lesson={lesson} onLeave={backToPlayer} />;
  return present && <present.Presenter lesson={lesson} onLeave={backToPlayer} />;
}

function Missing({ failure }: { readonly failure: string | undefined }) {
  return (
    <Frame>
      <main className={styles['missing']}>
        <h1>{failure === undefined ? 'Loading the lesson…' : 'This lesson is not here'}</h1>
        {failure !== undefined && (
          <>
            <p>{failure}</p>
            <TouchButton onClick={() => location.reload()}>Try again</TouchButton>
            <RouteLink to={{}}>All lessons</RouteLink>
          </>
        )}
      </main>
    </Frame>
  );
}
