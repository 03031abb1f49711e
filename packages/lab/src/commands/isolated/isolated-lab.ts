/**
 * The calls that the commands make inside an isolate, where an experiment's code is confined. The isolate
 * runs this module as a function of the platform.
 */
import type { Experiment, SearchOptions } from '@stormglass/contract/lab';
import { defineFunction, loadRule, PageFunctions, watchUserCode } from '@stormglass/functions/page';
import { judgeSchedule } from '../../rules/judge-schedule.ts';
import { searchExperiment } from '../../search/search-experiment.ts';
import { findRaces, type RaceSearch } from './find-races.ts';

const code = { defineFunction, loadRule, PageFunctions };

export type LabCall =
  | { readonly name: 'replay'; readonly experiment: Experiment }
  | { readonly name: 'search'; readonly experiment: Experiment; readonly options: SearchOptions }
  | { readonly name: 'races'; readonly search: RaceSearch };

/** `running` says whose code runs, so that an endless loop can be named. */
export type LabProgress = 'running' | 'progress';

interface Cloud {
  readonly send: (to: LabProgress, text: string) => Promise<void>;
}

function answer(call: LabCall, onProgress: (text: string) => void): Promise<unknown> {
  if (call.name === 'replay') return judgeSchedule(call.experiment, code);
  if (call.name === 'search') return searchExperiment(call.experiment, code, call.options);
  return findRaces(call.search, code, onProgress);
}

/**
 * Exchanges JSON as text, because the host would turn `$bytes` objects into arrays.
 * @public the isolate calls it
 */
// oxlint-disable-next-line import/no-default-export -- the platform calls a function's default export
export default async function lab(input: string, cloud: Cloud): Promise<string> {
  let last = '';
  watchUserCode((user) => {
    const running = user.kind === 'rule' ? 'rule' : `function ${user.name}`;
    if (running !== last) void cloud.send('running', running);
    last = running;
  });
  const call: LabCall = JSON.parse(input);
  return JSON.stringify(await answer(call, (text) => void cloud.send('progress', text)));
}
