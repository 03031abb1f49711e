/**
 * Playing stories and searching programs, on the simulator.
 */
export { playStory } from './play/play-story.ts';
export { checkLesson } from './check/check-lesson.ts';
export { countWays } from './check/check-task.ts';
export { gradeSolution } from './check/grade-solution.ts';
export type { Grade } from './solution/grade.ts';
