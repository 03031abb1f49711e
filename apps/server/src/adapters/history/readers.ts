/**
 * The part of the history's thread that is loaded after the start.
 */
export { failuresAfter } from './failures.ts';
export { countRuns, findRuns } from './find-runs.ts';
export { readKeyVersions } from './key-versions.ts';
export { latestRuns } from './latest-runs.ts';
export { pinnedRun, pinnedTrace, setPinned } from './pins.ts';
export { keysOfTrace, readTrace, textOfTrace } from './read-trace.ts';
export { marksOfRuns } from './run-marks.ts';
export { findCachedStates } from './cached-states.ts';
export { newestWritesOf } from './newest-writes.ts';
export { trafficFigures } from './traffic-figures.ts';
export { overviewFigures } from './traffic-overview.ts';
