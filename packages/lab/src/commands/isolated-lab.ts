/**
 * The calls that `npm run simulate` makes inside an isolate, where an experiment's code is confined.
 */
import type { Experiment, SearchOptions } from '@stormglass/contract/lab';
import { defineFunction, loadRule, PageFunctions } from '@stormglass/functions/page';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { searchExperiment } from '../search/search-experiment.ts';

const code = { defineFunction, loadRule, PageFunctions };

export const replay = (experiment: Experiment) => judgeSchedule(experiment, code);

export const search = ([experiment, options]: readonly [Experiment, SearchOptions]) =>
  searchExperiment(experiment, code, options);
