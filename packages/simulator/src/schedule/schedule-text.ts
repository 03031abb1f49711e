/**
 * The file format of replayable schedules: JSON, with Maps as pairs and scripts by name.
 */
import { assert } from '@stormglass/core';
import type { Scenario, ScenarioFunction, SeededSchedule } from './scenario.ts';

const MAP = '$map';

const encode = (_key: string, value: unknown): unknown =>
  value instanceof Map ? { [MAP]: [...value] } : value;

function decode(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !(MAP in value)) return value;
  const pairs: unknown = value[MAP];
  assert(Array.isArray(pairs), `${MAP} is no list of pairs`);
  return new Map(pairs.map(pairOf));
}

function pairOf(pair: unknown): readonly [unknown, unknown] {
  assert(Array.isArray(pair) && pair.length === 2, `${MAP} has something that is no pair`);
  return [pair[0], pair[1]];
}

/** Indented, so that a person can read and edit the file. */
export function scheduleText({ seed, scenario }: SeededSchedule): string {
  const functions = scenario.functions.map(({ name }) => name);
  return `${JSON.stringify({ seed, scenario: { ...scenario, functions } }, encode, 2)}\n`;
}

/**
 * @param text the output of {@link scheduleText}; only its outer shape is validated
 * @param known the functions that the scenario may name
 * @throws if the text is not a schedule or names an unknown function
 */
export function parseScheduleText(
  text: string,
  known: readonly ScenarioFunction[],
): SeededSchedule {
  const data: unknown = JSON.parse(text, decode);
  assert(isScheduleJson(data), 'No schedule: seed and scenario are missing');
  const functions = data.scenario.functions.map((name) => {
    const found = known.find((candidate) => candidate.name === name);
    assert(found !== undefined, `Nobody knows the function ${String(name)}`);
    return found;
  });
  return { seed: data.seed, scenario: { ...data.scenario, functions } };
}

interface ScheduleJson {
  readonly seed: string;
  readonly scenario: Omit<Scenario, 'functions'> & { readonly functions: readonly unknown[] };
}

const isScheduleJson = (data: unknown): data is ScheduleJson =>
  typeof data === 'object' &&
  data !== null &&
  'seed' in data &&
  typeof data.seed === 'string' &&
  'scenario' in data &&
  typeof data.scenario === 'object' &&
  data.scenario !== null &&
  'functions' in data.scenario &&
  Array.isArray(data.scenario.functions);
