/**
 * The promises of notes: a start runs once if and only if its starter commits, and a key trigger reads the
 * last change of each key, in no more runs than there were changes (docs/protocol.md#notes).
 */
import type { Key } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { startKeysOf, type StartStep, watchKeysOf } from '../schedule/note-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import type { Violation } from './violation.ts';

type Values = ReadonlyMap<Key, string>;

function wrongStarts({ name, runs, fails }: StartStep, values: Values): readonly string[] {
  const [commits = '0', mark] = startKeysOf(name).map((key) => values.get(key));
  if (fails && commits !== '0') return [`${name} has failed, and yet committed`];
  return Array.from({ length: runs }, (_, index) => `${name}/${index}`).flatMap((run) => {
    const [count = '0', read] = startKeysOf(run).map((key) => values.get(key));
    if (count !== commits)
      return `${run} has run ${count} times, for ${commits} commits of ${name}`;
    return read === mark ? [] : `${run} has read ${read}, although ${name} has written ${mark}`;
  });
}

function wrongRuns(name: string, changes: number, values: Values): readonly string[] {
  const [value = 'null', runs = '0', copy = 'null'] = watchKeysOf(name).map((key) =>
    values.get(key),
  );
  if (Number(runs) > changes) return [`${name} has had ${runs} runs for ${changes} changes`];
  return copy === value
    ? []
    : [`${name} is ${value}, but the last run of its trigger has read ${copy}`];
}

/** @param values the keys of the services */
export function violationsOfNotes({ clients }: Scenario, values: Values): readonly Violation[] {
  const steps = clients.flat();
  const touches = Map.groupBy(
    steps.filter((step) => step.do === 'touch'),
    ({ name }) => name,
  );
  return [
    ...steps
      .flatMap((step) => (step.do === 'start' ? wrongStarts(step, values) : []))
      .map((sentence) => ({ kind: 'started-run', sentence })),
    ...[...touches]
      .flatMap(([name, own]) => wrongRuns(name, own.length, values))
      .map((sentence) => ({ kind: 'triggered-run', sentence })),
  ];
}

export function checkNotes(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  return effects === undefined ? [] : violationsOfNotes(scenario, effects.values);
}
