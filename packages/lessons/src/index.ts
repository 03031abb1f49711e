/**
 * Parsed lessons and their solutions. This entry loads neither parsers (`read.ts`) nor the simulator
 * (`engine.ts`).
 */
export { type Claim, isTrue } from './format/claim.ts';
export type {
  Anomaly,
  Answer,
  DeliveredLesson,
  Inline,
  Lesson,
  LessonProblem,
  LessonWithTask,
  PictureBlock,
  Prose,
  Rule,
  Step,
  StoryLine,
  Task,
  TimingBlock,
  TimingRow,
  VersionsBlock,
} from './format/lesson.ts';
export { hasTask, lawOperations, needsStory } from './format/lesson.ts';
export { installationOf, installedName } from './format/installation.ts';
export { plainText } from './format/prose.ts';
export { storiesOf } from './format/stories.ts';
export { capitalized, digestOf } from './format/text.ts';
export {
  applySolution,
  canonicalSolution,
  mayChangeLine,
  SOLUTION_LENGTH_MAX,
} from './solution/apply-solution.ts';
export { formatSolutionList } from './solution/solution-list.ts';
export { type Call, CALL_SHAPE, type CallMessage, callOf } from './story/call.ts';
export { copyAt, isCounter, STORE, writesOf } from './story/key-states.ts';
export type {
  PlayedStory,
  ReadEvent,
  StoryCopy,
  StoryEvent,
  StoryRead,
  StoryTrigger,
  StoryVersion,
} from './story/played-story.ts';
export { type SearchProgress, INTERLEAVINGS_MAX } from './story/search-result.ts';
export { type Grade, isSolved } from './solution/grade.ts';
export { fitsTheLab } from './format/fits-the-lab.ts';
export { packLesson } from './pack/pack-lesson.ts';
export {
  type Dials,
  PRICES,
  type TimedPart,
  type TimedRun,
  timeRun,
  timeText,
} from './format/timing.ts';
export {
  isLectureText,
  type Lecture,
  type LectureItem,
  type LectureLink,
  type LecturePart,
  type LessonLink,
  minutesOf,
  partsOf,
  type TextSlide,
} from './format/lecture.ts';
