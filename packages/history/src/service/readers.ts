/**
 * The part of the history's thread that is loaded after the start.
 */
export { failuresAfter } from '../search/failures.ts';
export { countRuns, findRuns } from '../search/find-runs.ts';
export { outlastsBlocks, readKeyVersions } from '../keys/key-versions.ts';
export { countKeyVersions } from '../keys/version-counts.ts';
export { latestRuns } from '../search/latest-runs.ts';
export { pinnedRun, pinnedTrace, setPinned } from '../traces/pins.ts';
export { keysOfTrace, readTrace, textOfTrace } from '../traces/read-trace.ts';
export { marksOfRuns } from '../marks/run-marks.ts';
export { findCachedStates } from '../keys/cached-states.ts';
export { newestWritesOf } from '../keys/newest-writes.ts';
export { trafficFigures } from '../traffic/traffic-figures.ts';
export { overviewFigures } from '../traffic/traffic-overview.ts';
export { erase, expire } from '../forgetting/erase.ts';
export { survey } from '../forgetting/survey.ts';
export { summariesOfRuns } from '../traces/run-summaries.ts';
export { reachOf } from '../search/reach/reach.ts';
export { mergesAround, writersOf } from '../keys/key-merges.ts';
