/**
 * The part of the history's thread that is loaded with the first question.
 */
export { findRuns } from './find-runs.ts';
export { readKeyPast } from './key-past.ts';
export { pinnedRun, pinnedTrace, setPinned } from './pins.ts';
export { readTrace, textOfTrace } from './read-trace.ts';
