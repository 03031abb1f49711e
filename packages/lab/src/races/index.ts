/**
 * The search for races and its sentences, for the Lab's page and `stormglass races`. It is an entry of its
 * own, because the page loads the engine only in its closed frame.
 */
export { programOf } from './experiment-program.ts';
export { alone, ITSELF, OTHER_INPUTS, ownPairings, type Pairing, type Rivals } from './pairings.ts';
export {
  NO_ANOMALY,
  type Race,
  RaceFinder,
  type RaceReport,
  type RaceTools,
} from './race-finder.ts';
export { inputsText, type RaceStory, raceStory } from './race-story.ts';
export {
  anomalyTitle,
  blindSpotsOf,
  isLostUpdate,
  preventionText,
  racesHeadline,
  remedyText,
} from './race-text.ts';
export { inSingleAccesses, viewOfFind } from './single-accesses.ts';
