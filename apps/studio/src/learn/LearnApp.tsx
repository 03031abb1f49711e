/** Chooses between the list, the player, the presenter's view and the hand-out. */
import { useEffect } from 'react';
import { useClass } from '../class/class-store.ts';
import { useFollowing } from '../class/use-following.ts';
import { TouchButton } from '../ui/TouchButton.tsx';
import { Frame, RouteLink } from './Frame.tsx';
import { LessonList } from './list/LessonList.tsx';
import { Player } from './player/Player.tsx';
import { digestOfLesson, refreshList } from './state/library.ts';
import { navigate, placeOf, routeStore, useRoute } from './state/route.ts';
import { useLesson } from './state/use-lesson.ts';
import styles from './Frame.module.css';

export function LearnApp() {
  const { id } = useRoute();
  const isSignedIn = useClass(({ me }) => me !== undefined);
  const isList = id === undefined;
  useEffect(() => {
    if (isSignedIn) void refreshList();
  }, [isSignedIn, isList]);
  useFollowing(({ lesson }) => {
    const { view, solution } = routeStore.getState();
    if (view !== undefined || solution !== undefined) return true;
    if (lesson !== undefined) navigate({ id: lesson.id }, placeOf(lesson));
    return lesson !== undefined;
  });
  return isList ? <LessonList /> : <OpenLesson key={id} id={id} />;
}

function OpenLesson({ id }: { readonly id: string }) {
  const { lesson, failure } = useLesson(id);
  if (lesson === undefined) return <Missing failure={failure} />;
  return <Player key={digestOfLesson(lesson)} lesson={lesson} />;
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
