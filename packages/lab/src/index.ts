/**
 * The Lab's engine: plays, judges and searches experiments on the simulator, in Node or in a page.
 */
export { playExperiment } from './play/play-experiment.ts';
export { searchExperiment } from './search/search-experiment.ts';
export { judgeSchedule } from './rules/judge-schedule.ts';
