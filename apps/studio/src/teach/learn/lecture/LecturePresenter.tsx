/** A lecture on a projector: it hands each item to the screen that plays it. */
import type { ExampleInstalled } from '@stormglass/contract';
import type { Lecture, LectureItem, Lesson, LessonLink } from '@stormglass/lessons';
import {
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { call } from '../../../base/class/api.ts';
import { lead, stopLeading } from '../../../base/class/class-actions.ts';
import { isInClass, mayPresent, useClass } from '../../../base/class/class-store.ts';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';
import { usePageTitle } from '../../../base/ui/use-page-title.ts';
import { BuyWall } from '../buy/BuyWall.tsx';
import { isPacked } from '../page-parts.ts';
import { type InLecture, LectureContext } from '../present/in-lecture.ts';
import { hasStory, placeIn } from '../present/presentation.ts';
import { Presenter } from '../present/Presenter.tsx';
import { openNewVote, watchVotes } from '../present/votes.ts';
import { Prose } from '../prose/Prose.tsx';
import { goTo, placeStore, usePlace } from '../state/place-store.ts';
import { navigate } from '../state/route.ts';
import { useLesson } from '../state/use-lesson.ts';
import { forgetClock, hasBegun, rememberItem, restartClock } from './clock.ts';
import { linkOf, playableFrom, startMinuteOf, stepsOf, voteIdOf } from './outline.ts';
import { OwnSlide } from './OwnSlide.tsx';
import { askForTraffic, leaveFor, studioQuery, takeAskedTraffic } from './to-studio.ts';
import { useLectureAround } from './use-lecture-around.tsx';
import { scriptOf } from '../stage/script.ts';
import { playScene } from '../stage/use-scene.ts';

/** In a place, these steps stand for the first and the last one of whatever the item plays. */
const [FIRST, LAST] = [0, 999];
const INSTALL_TIMEOUT_MS = 60_000;

interface ItemProps {
  readonly lecture: Lecture;
  readonly number: number;
  readonly around: InLecture;
  readonly onLeave: () => void;
}

function useLeadAt({ lecture: { id }, number: item }: ItemProps, slide?: number): void {
  const mayLead = useClass(mayPresent);
  useLayoutEffect(() => {
    if (mayLead) lead({ lecture: { id, item, slide } });
  }, [mayLead, id, item, slide]);
}

function Text({ item, ...props }: ItemProps & { readonly item: LectureItem }) {
  const { lecture, number, around, onLeave } = props;
  const { length } = item.slides;
  const addressed = usePlace().step;
  const step = Math.max(1, Math.min(addressed, length));
  // After a reload the server may know the vote as closed, so only the way forward opens it.
  const isReachedForward = useRef(addressed === FIRST);
  const { prose = [], answers } = item.slides[step - 1] ?? {};
  useLeadAt(props, step);
  useLayoutEffect(() => goTo({ step }), [step]);
  const subject = { lesson: voteIdOf(lecture, number), step };
  useLayoutEffect(() => {
    if (isReachedForward.current && answers) openNewVote(subject);
    isReachedForward.current = false;
  });
  const move = (direction: 1 | -1) => {
    isReachedForward.current = direction > 0;
    const to = placeStore.getState().step + direction;
    if (to >= 1 && to <= length) goTo({ step: to });
    else around.go(direction);
  };
  return (
    <OwnSlide
      lecture={around}
      title={item.title}
      language={lecture.language}
      question={answers && { answers, subject }}
      slide={item.slides[step - 1]}
      isTitle={number === 1 && length === 1 && !answers && item.title === lecture.title}
      due={step < length ? `Next: slide ${step + 1} of ${length}` : ''}
      onMove={move}
      onLeave={onLeave}
    >
      <Prose prose={prose} />
    </OwnSlide>
  );
}

function LessonItem({ link, ...props }: ItemProps & { readonly link: LessonLink }) {
  const { lesson, failure } = useLesson(link.id);
  const { around, onLeave } = props;
  if (lesson !== undefined && stepsOf(link, lesson).length > 0)
    return <Excerpted {...{ ...props, link, lesson }} />;
  const problem = lesson === undefined ? failure : 'The lesson no longer has these steps.';
  return (
    <OwnSlide
      lecture={around}
      language="en"
      title={problem === undefined ? 'Loading the lesson…' : 'This lesson is not here'}
      isBusy={problem === undefined}
      onMove={around.go}
      onLeave={onLeave}
    >
      <p>{problem}</p>
    </OwnSlide>
  );
}

/** Loads the next item's lesson and plays its first story, so that its slide is ready when it is due. */
function Prepared({ link }: { readonly link: LessonLink }) {
  const { lesson } = useLesson(link.id);
  useEffect(() => {
    const [step] = lesson ? stepsOf(link, lesson) : [];
    if (lesson && step !== undefined && hasStory(lesson, step))
      // The slide itself reports a story that cannot be played.
      playScene(scriptOf(lesson, step, false), { level: link.level }).catch(() => undefined);
  }, [link, lesson]);
  return null;
}

function Excerpted({
  lecture,
  number,
  link,
  lesson,
  around,
  onLeave,
}: ItemProps & { readonly link: LessonLink; readonly lesson: Lesson }) {
  const latest = useRef(around);
  useLayoutEffect(() => {
    latest.current = around;
  });
  const go = useCallback((direction: 1 | -1) => latest.current.go(direction), []);
  const steps = useMemo(() => stepsOf(link, lesson), [link, lesson]);
  const title = lecture.items[number - 1]?.title ?? '';
  const excerpt = useMemo(
    () => ({ ...link, steps, go, intro: link.intro && { title, prose: link.intro } }),
    [link, steps, go, title],
  );
  const { step } = usePlace();

  const [isBegun] = useState(step < (steps[0] ?? 1));
  const isPlaced = steps.includes(step);
  useLayoutEffect(() => {
    if (!isPlaced)
      goTo(
        placeIn(
          excerpt,
          excerpt.steps.find((candidate) => candidate > step) ?? excerpt.steps.at(-1) ?? 1,
        ),
      );
  }, [excerpt, isPlaced, step]);
  return isPlaced && <Presenter {...{ lesson, excerpt, isBegun, onLeave }} />;
}

function ToLab({ hash, lecture, number }: ItemProps & { readonly hash: string }) {
  useEffect(
    () => leaveFor(`/lab${studioQuery(lecture.id, number)}${hash}`),
    [lecture, number, hash],
  );
  return <main aria-busy aria-label="Opening the Lab" />;
}

/** A press that comes here opens Live. After an address, which anybody can send, it waits for a press. */
function ToLive({
  dag,
  item,
  ...props
}: ItemProps & { readonly dag: string; readonly item: LectureItem }) {
  const { lecture, number, around, onLeave } = props;
  const [state, setState] = useState<{ readonly refusal?: string }>();
  useLeadAt(props);
  const open = async () => {
    setState({});
    const installed = await call<ExampleInstalled>(
      'POST',
      `/examples/${dag}/install`,
      {},
      INSTALL_TIMEOUT_MS,
    );
    // A DAG that is no example is the teacher's own.
    const found =
      installed.ok || installed.problem.status !== 404
        ? installed
        : await call('GET', `/dags/${dag}`);
    if (!found.ok) return setState({ refusal: found.problem.detail });
    askForTraffic();
    leaveFor(
      `/d/${installed.ok ? encodeURIComponent(installed.value.dag) : dag}/live${studioQuery(lecture.id, number)}`,
    );
  };
  const openIfAsked = useEffectEvent(() => takeAskedTraffic() && void open());
  // oxlint-disable-next-line react/set-state-in-effect -- the press was on the item before
  useLayoutEffect(() => void openIfAsked(), []);
  const isRefused = state?.refusal !== undefined;
  const move = (direction: 1 | -1) => {
    if (direction < 0 || isRefused) around.go(direction);
    else if (state === undefined) void open();
  };
  return (
    <OwnSlide
      lecture={around}
      title={item.title}
      language={lecture.language}
      isBusy={state !== undefined && !isRefused}
      {...(!isRefused && { label: 'Send traffic', due: `Send traffic to ${dag}` })}
      onMove={move}
      onLeave={onLeave}
    >
      <p lang="en">
        Real runs of the DAG <code>{dag}</code>, on this server.
      </p>
      {isRefused && (
        <p role="alert">
          <b>{state.refusal}</b>
        </p>
      )}
    </OwnSlide>
  );
}

function End(props: ItemProps) {
  const { lecture, around, onLeave } = props;
  useLeadAt(props);
  return (
    <OwnSlide
      lecture={around}
      title={lecture.title}
      language={lecture.language}
      label="The end"
      onMove={(direction) => direction < 0 && around.go(-1)}
      onLeave={onLeave}
    >
      <p lang="en">
        That was the lecture.{' '}
        {!isPacked && (
          <>
            The lessons and their tasks are at <code>/learn</code>.
          </>
        )}
      </p>
    </OwnSlide>
  );
}

export function LecturePresenter({
  lecture,
  item: addressed,
}: {
  readonly lecture: Lecture;
  readonly item: number;
}) {
  const { id, items } = lecture;
  const hasClass = useClass(isInClass);
  const capabilities = { hasServer: !isPacked, hasClass };
  const number = playableFrom(lecture, Math.max(1, addressed), 1, capabilities) ?? items.length + 1;
  const around = useLectureAround(lecture, number, capabilities, (to, direction) =>
    navigate({ id, item: to }, { step: direction > 0 ? FIRST : LAST }),
  );
  const [isInviting, setInviting] = useState(() => hasClass && addressed <= 1 && !hasBegun(id));
  const onLeave = useMemo(
    () => () => {
      forgetClock(id);
      if (number <= items.length) rememberItem(id, number);
      navigate(isPacked ? { id, item: 1 } : {}, { step: 1 });
    },
    [id, number, items.length],
  );
  usePageTitle(lecture.title);
  useEffect(() => stopLeading, []);
  useEffect(watchVotes, []);
  // The time in which the class comes in does not count.
  useEffect(() => {
    if (!isInviting && !hasBegun(id)) restartClock(id, startMinuteOf(lecture, number));
  }, [isInviting, id, lecture, number]);
  const item = items[number - 1];
  const link = item && linkOf(item, capabilities);
  const next = items[(playableFrom(lecture, number + 1, 1, capabilities) ?? Infinity) - 1];
  const nextLink = next && linkOf(next, capabilities);
  const props = { lecture, number, around, onLeave };
  const screenOf = () => {
    if (item === undefined) return <End {...props} />;
    if (link === undefined) return <Text key={number} item={item} {...props} />;
    if (link.kind === 'lesson') return <LessonItem key={number} link={link} {...props} />;
    if (link.kind === 'round') return <BuyWall key={number} onLeave={onLeave} />;
    if (link.kind === 'lab') return <ToLab hash={link.hash} {...props} />;
    return <ToLive key={number} dag={link.dag} item={item} {...props} />;
  };
  return (
    <LectureContext.Provider value={around}>
      {screenOf()}
      {nextLink?.kind === 'lesson' && <Prepared link={nextLink} />}
      {isInviting && <Invitation size="full" onClose={() => setInviting(false)} />}
    </LectureContext.Provider>
  );
}
