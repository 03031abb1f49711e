/**
 * Reading lessons and solutions. This entry loads no simulator; playing is in `engine.ts`.
 */
export type { Claim } from './format/claim.ts';
export type {
  Again,
  Anomaly,
  Answer,
  Inline,
  Lesson,
  LessonProblem,
  LevelVerdict,
  Prose,
  ProseBlock,
  Rule,
  Step,
  StoryLine,
  StoryPart,
  Task,
  Try,
} from './format/lesson.ts';
