/**
 * The Lab's part of the contract. It is an entry of its own, so that only the Lab loads it.
 */
export {
  experiment,
  type Experiment,
  type ExperimentInput,
  type Grain,
  LAB_MACHINES_MAX,
  LAB_STEPS_MAX,
  type LabDag,
  type LabEntry,
  labEntry,
  type LabFunction,
  type LabResponse,
  type LabRun,
  type LabSetup,
  MAIN_RUN,
  waitNameOf,
} from './experiment.ts';
export { handlerNameOf, handlerRunsOf, onFailureOfRun } from './handler-runs.ts';
export { isMessageMove, type MessageMove, type Move, type NodeMove, verbOf } from './move.ts';
export { formatMove, parseMove, scheduleLines } from './notation.ts';
export {
  accessesAndLists,
  blindSpot,
  type BlindSpot,
  isKeptAttempt,
  type LabAccess,
  type LabChoice,
  type LabCopy,
  type LabKey,
  type LabList,
  type LabRunState,
  type LabStep,
  type Observation,
  type PlayOptions,
  playResult,
  type PlayResult,
} from './play-result.ts';
export { type AnomalyName, offeredRules, ruleAgainst } from './offered-rules.ts';
export {
  type Conclusion,
  conclusionOf,
  type Coverage,
  type FoundInterleaving,
  judgedSchedule,
  type JudgedSchedule,
  type Odds,
  type SearchOptions,
  searchResult,
  type SearchResult,
  verdict,
  type Verdict,
  withInterleaving,
  type Witness,
} from './search-result.ts';
export { scopeLines, scopeOf, setupSentences } from './search-scope.ts';
export {
  blindSpotsText,
  coverageCaveats,
  grainText,
  levelText,
  oddsText,
  searchCaveats,
  searchText,
  triedText,
  verdictText,
} from './search-text.ts';
export { type CallEvent, type Cue, isCallEvent, type WriteStamp } from './recording.ts';
export { whyUnplayable } from './unplayable.ts';
export {
  allRuns,
  dagOfRun,
  playedRuns,
  type RunTarget,
  secondRun,
  targetName,
  targetTitle,
  unusedRunName,
} from './run-dag.ts';
export { CALL_DRAWS_MAX, type FixedDraw, isSameDraw, type RandomDraw } from './random-draw.ts';
