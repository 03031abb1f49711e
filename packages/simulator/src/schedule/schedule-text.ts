/**
 * The file format of replayable schedules: JSON, with Maps as pairs and scripts by name.
 */
import { assert } from '@stormglass/core';
import type { ClientStep, Scenario, ScenarioFunction, SeededSchedule } from './scenario.ts';
import { PEEK_FUNCTION, planOf, STAGE_FUNCTION, type WaitingStep } from './waiting-step.ts';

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

/** The depth of a scenario's fields. Below it only lists are spread over lines. */
const FIELD_DEPTH = 2;

const isList = (value: unknown): value is readonly unknown[] =>
  Array.isArray(value) && value.some((item) => typeof item === 'object');

function spread(value: unknown, depth = 0): string {
  const indent = '  '.repeat(depth);
  const inLines = (lines: readonly string[]): string =>
    `\n${lines.map((line) => `${indent}  ${line}`).join(',\n')}\n${indent}`;
  if (isList(value)) return `[${inLines(value.map((item) => spread(item, depth + 1)))}]`;
  if (depth >= FIELD_DEPTH || typeof value !== 'object') return JSON.stringify(value, encode);
  const fields = Object.entries(value ?? {}).filter(([, field]) => field !== undefined);
  return `{${inLines(fields.map(([name, field]) => `"${name}": ${spread(field, depth + 1)}`))}}`;
}

/** Each step, fault, DAG and setting has one line, so that a person can find it and take it out. */
export function scheduleText({ seed, scenario }: SeededSchedule): string {
  const functions = scenario.functions.map(({ name }) => name);
  return `${spread({ seed, scenario: { ...scenario, functions } })}\n`;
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
  const scenario = withoutApprovals(data.scenario);
  const functions = scenario.functions.map((name) => {
    const found = known.find((candidate) => candidate.name === name);
    assert(found !== undefined, `Nobody knows the function ${String(name)}`);
    return found;
  });
  return { seed: data.seed, scenario: { ...scenario, functions } };
}

/** A step that saved schedules may have for a run with one wait. */
interface ApproveStep extends Pick<WaitingStep, 'name' | 'level' | 'workMs'> {
  readonly do: 'approve';
  readonly timeoutMs: number;
  readonly resumesAfterMs: readonly number[];
}

function withoutApprovals(scenario: ScheduleJson['scenario']) {
  const added: WaitingStep[] = [];
  const currentOf = (step: ClientStep | ApproveStep): ClientStep => {
    if (step.do !== 'approve') return step;
    const { timeoutMs, resumesAfterMs, ...kept } = step;
    const current: WaitingStep = {
      ...kept,
      ...{ do: 'run-with-waits', shape: 'row', timeoutsMs: [null], untilInMs: timeoutMs },
      ...{ isAsync: true, hasKey: true },
      requests: resumesAfterMs.map((afterMs) => ({ afterMs, wait: 0 })),
    };
    added.push(current);
    return current;
  };
  const clients = scenario.clients.map((steps) => steps.map(currentOf));
  return {
    ...scenario,
    clients,
    functions: [
      ...scenario.functions,
      ...(added.length > 0 ? [STAGE_FUNCTION, PEEK_FUNCTION] : []),
    ],
    dags: [...scenario.dags, ...added.flatMap((step) => planOf(step).dags)],
  };
}

interface ScheduleJson {
  readonly seed: string;
  readonly scenario: Omit<Scenario, 'functions' | 'clients'> & {
    readonly functions: readonly unknown[];
    readonly clients: readonly (readonly (ClientStep | ApproveStep)[])[];
  };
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
