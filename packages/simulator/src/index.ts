/**
 * The simulator: a whole cluster from one seed, with the production roles, in Node or in a page.
 */
export { runSimulation } from './run/run-simulation.ts';
export { playExperiment } from './lab/play-experiment.ts';
export { searchExperiment } from './search/search-experiment.ts';
export { judgeSchedule } from './rules/judge-schedule.ts';
