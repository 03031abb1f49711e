/** The part of a story that one step of a lesson shows. Pure. */
import type { ConsistencyLevel } from '@stormglass/core';
import {
  type Lesson,
  needsStory,
  type PictureBlock,
  plainText,
  type Step,
  type StoryLine,
  storiesOf,
  type TextSlide,
  type TimingBlock,
  type VersionsBlock,
} from '@stormglass/lessons';

/** Indexes count `lines` from 0. */
export interface Script {
  /** The whole story, because playing only its beginning would commit unfinished runs. */
  readonly lines: readonly string[];
  readonly level: ConsistencyLevel;
  /** The level that the step compares with. */
  readonly against?: ConsistencyLevel | undefined;
  /** All levels at which the lesson shows this story. The stage has room for each of them. */
  readonly levels: readonly ConsistencyLevel[];
  /** The step adds the lines from `startIndex` up to, but without, `endIndex`. */
  readonly startIndex: number;
  readonly endIndex: number;
  /** The first line whose messages stay on the stage. */
  readonly messagesIndex: number;
  /** The first line whose result would answer the step's question. Absent once the answer may be seen. */
  readonly maskIndex?: number | undefined;
  readonly hasQuestion?: boolean;
  /** Whether the next step asks a question. */
  readonly isBeforeQuestion?: boolean;
  /** A question about what has happened is open or comes next. Siblings or a verdict would answer it. */
  readonly hidesVerdict?: boolean;
  /** A lecture tells the answers, so nobody votes and no value is masked. */
  readonly isTold?: boolean;
  /** The lesson has introduced the causal cut, so the step draws it. */
  readonly opensCut?: boolean;
  readonly versions?: VersionsBlock | undefined;
  readonly opensRule?: boolean | undefined;
  /** The step shows the times of runs in place of the picture. */
  readonly timing?: TimingBlock | undefined;
  /** The picture that takes the place of the fixed stage. */
  readonly picture?: PictureBlock | undefined;
  /** The messages of the architecture that the step before has played already. */
  readonly playedCount?: number | undefined;
  /** An author has written the story. One that a search has found needs its caches on the stage. */
  readonly isAuthored?: boolean;
}

export const wholeScript = (lines: readonly string[], level: ConsistencyLevel): Script => ({
  lines,
  level,
  levels: [level],
  startIndex: 0,
  messagesIndex: 0,
  endIndex: lines.length,
});

/** Whether the step shows a picture that has no other level, no read rule and no cut. */
export const hasNamedPicture = ({ picture }: Script): boolean =>
  picture !== undefined && picture.name !== 'replicas';

export const slideScriptOf = (
  { story = [], picture }: TextSlide,
  isAnswerHidden: boolean,
): Script => ({
  ...wholeScript(story, 'lww'),
  picture,
  isAuthored: true,
  maskIndex: isAnswerHidden ? story.length : undefined,
});

const withCaptions = (lines: readonly StoryLine[]): string[] =>
  lines.flatMap(({ line, caption }) => (caption === undefined ? [line] : [`# ${caption}`, line]));

export const isReadLine = (line: string): boolean => /^\S+@\S+ (?:get|all) /u.test(line);

/** The step adds lines and also names a second level. Its text begins with the story's own level. */
export const tellsOwnLevelFirst = ({
  against,
  startIndex,
  endIndex,
  hasQuestion,
}: Script): boolean => against !== undefined && startIndex < endIndex && hasQuestion !== true;

/** A question that begins its own story asks for the last reads; the lines before them are its premise. */
function lastReadsIndex(lines: readonly string[]): number {
  const untilLastRead = lines.slice(0, lines.findLastIndex(isReadLine) + 1);
  return untilLastRead.findLastIndex((line) => !isReadLine(line) && !line.startsWith('#')) + 1;
}

/** Lessons introduce a term in bold. */
const introducesCut = ({ prose }: Step): boolean =>
  prose
    .flatMap((block) => (block.kind === 'paragraph' ? block.children : []))
    .some(
      (part) =>
        part.kind === 'bold' &&
        plainText([{ kind: 'paragraph', children: [part] }]) === 'causal cut',
    );

const asksAboutPast = (step: Step | undefined): boolean =>
  step?.answers !== undefined && step.story.length === 0;

/** Returns an empty script for the steps before the first story. */
export function scriptOf(lesson: Lesson, step: number, isAnswerHidden: boolean): Script {
  const { picture, answers } = lesson.steps[step - 1] ?? {};
  const hasQuestion = answers !== undefined;
  if (picture !== undefined && !needsStory(picture))
    return { ...slideScriptOf({ prose: [], picture }, hasQuestion && isAnswerHidden), hasQuestion };
  const story = storiesOf(lesson).findLast(({ lines }) => lines.some((line) => line.step <= step));
  if (story === undefined) return wholeScript([], 'lww');
  const before = withCaptions(story.lines.filter((line) => line.step < step));
  const soFar = withCaptions(story.lines.filter((line) => line.step <= step));
  const againstAt = (number: number) => {
    const others = story.again.find((again) => again.step === number)?.levels ?? [];
    return others.includes('causal') ? 'causal' : others[0];
  };
  const lastStep = story.lines.findLast((line) => line.step <= step)?.step ?? step;
  const earlier = before.length > 0 ? lesson.steps[step - 2]?.picture : undefined;
  const askedIndex = before.length > 0 ? before.length : lastReadsIndex(soFar);
  return {
    lines: withCaptions(story.lines),
    level: story.level,
    against: againstAt(step),
    levels: [story.level, ...story.again.flatMap((again) => againstAt(again.step) ?? [])],
    messagesIndex: withCaptions(story.lines.filter((line) => line.step < lastStep)).length,
    hidesVerdict:
      asksAboutPast(lesson.steps[step]) ||
      (isAnswerHidden && asksAboutPast(lesson.steps[step - 1])),
    opensCut: lesson.steps.slice(0, step).some(introducesCut),
    startIndex: before.length,
    endIndex: soFar.length,
    hasQuestion,
    maskIndex: hasQuestion && isAnswerHidden ? askedIndex : undefined,
    versions: lesson.steps[step - 1]?.versions,
    opensRule: lesson.steps[step - 1]?.opensRule,
    timing: lesson.steps[step - 1]?.timing,
    picture,
    isAuthored: true,
    playedCount: earlier?.name === 'architecture' ? (earlier.messageCount ?? Infinity) : 0,
    isBeforeQuestion: lesson.steps[step]?.answers !== undefined,
  };
}
