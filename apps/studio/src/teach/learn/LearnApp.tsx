/** Chooses between the list, the player, the presenter's view, the hand-out, a lecture and the class's rounds. */
import { useEffect, useState } from 'react';
import { classStore, isWithPresenter, mayPresent, useClass } from '../../base/class/class-store.ts';
import { useFollowing } from '../../base/class/use-following.ts';
import { TouchButton } from '../../base/ui/TouchButton.tsx';
import { engineSource } from './engine/engine-source.ts';
import { Frame, RouteLink, useMayPresent } from './Frame.tsx';
import { LessonList } from './list/LessonList.tsx';
import { Player } from './player/Player.tsx';
import { loadLateParts } from './stage/late-parts.tsx';
import { digestOfLesson, libraryStore, refreshLectures, refreshList } from './state/library.ts';
import { showNotice } from './state/notice.ts';
import { navigate, placeOf, routeStore, useRoute } from './state/route.ts';
import { useLesson } from './state/use-lesson.ts';
import { LectureOnPhone } from './lecture/LectureOnPhone.tsx';
import { useLecture } from './lecture/use-lecture.ts';
import { packedLecture } from './page-parts.ts';
import styles from './Frame.module.css';

export function LearnApp() {
  const { id, isBuying, item } = useRoute();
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
      Promise.allSettled(
        isPresenter ? [loadPaper(), loadPresenter(), loadLateParts()] : [loadPaper()],
      ),
    );
  }, [isPresenter]);
  useFollowing(({ lesson, lecture, buy }) => {
    if (routeStore.getState().view === 'present') return true;
    if (lesson !== undefined) navigate({ id: lesson.id }, placeOf(lesson));
    else if (lecture !== undefined)
      navigate({ id: lecture.id, item: lecture.item }, { step: lecture.slide ?? 1 });
    else if (buy === true) navigate({ isBuying: true });
    return (lesson ?? lecture) !== undefined || buy === true;
  });
  if (isBuying === true) return <Buying />;
  if (isList) return <LessonList />;
  return item === undefined ? (
    <LessonOrLecture key={id} id={id} />
  ) : (
    <OpenLecture key={id} id={id} item={item} />
  );
}

const loadPresenter = () => import('./present/Presenter.tsx');
const loadPaper = () => import('./paper/Paper.tsx');

const loadPhone = () => import('./buy/BuyPhone.tsx');
const loadWall = () => import('./buy/BuyWall.tsx');
const loadLecturer = () => import('./lecture/LecturePresenter.tsx');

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

/** Where a lesson and a lecture have the same id, the address without an item is the lesson's. */
function LessonOrLecture({ id }: { readonly id: string }) {
  const [isLesson, setLesson] = useState(
    () => libraryStore.getState().loaded.has(id) || isWithPresenter(classStore.getState()),
  );
  useEffect(() => {
    if (isLesson) return;
    void Promise.all([refreshList(), refreshLectures()]).then(() => {
      const { list, lectures } = libraryStore.getState();
      const isLecture =
        lectures.some((lecture) => lecture.id === id) && list.every((one) => one.id !== id);
      return isLecture && routeStore.getState().id === id
        ? navigate({ id, item: 1 }, { step: 0 })
        : setLesson(true);
    });
  }, [id, isLesson]);
  return isLesson ? <OpenLesson id={id} /> : <Missing failure={undefined} />;
}

function OpenLecture({ id, item }: { readonly id: string; readonly item: number }) {
  const { lecture, failure } = useLecture(id, packedLecture);
  // Which link of an item plays depends on whether there is a class.
  const isKnown = useClass(({ status }) => status !== 'unknown');
  const isPresenter = useMayPresent();
  const lecturer = useView(isKnown && isPresenter, loadLecturer);
  if (lecture === undefined) return <Missing noun="lecture" failure={failure} />;
  if (!isPresenter) return <LectureOnPhone lecture={lecture} item={item} />;
  return lecturer && <lecturer.LecturePresenter lecture={lecture} item={item} />;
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

function Missing({
  failure,
  noun = 'lesson',
}: {
  readonly failure: string | undefined;
  readonly noun?: string;
}) {
  return (
    <Frame>
      <main className={styles['missing']}>
        <h1>{failure === undefined ? `Loading the ${noun}…` : `This ${noun} is not here`}</h1>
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
