/**
 * Playing stories and searching programs, on the simulator.
 */
export { playStory } from './play/play-story.ts';
