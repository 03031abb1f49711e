/**
 * Playing stories, grading solutions and checking lessons, on the simulator.
 */
export { playStory } from './play/play-story.ts';
export type { PlayedInterleavings } from './play/search-program.ts';
export { checkLesson } from './check/check-lesson.ts';
export { countInterleavings } from './check/check-task.ts';
export { gradeSolution } from './check/grade-solution.ts';
