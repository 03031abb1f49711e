/**
 * Judges what queries leave out and what they count (docs/internals/protocol.md#queries). The checkers judge
 * their rows as reads.
 */
import type { Key } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { QueriedEntry } from '../history/service-entries.ts';
import { ROWS } from '../schedule/query-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import { describeQuery, ModelQuery } from './query-model.ts';
import { type RowAccess, type RowRun, rowRunsIn } from './row-runs.ts';
import type { Violation } from './violation.ts';

type Value = RowAccess['value'];

export function checkQueries(
  history: SimHistory,
  scenario: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const queries = history.filter((entry) => entry.kind === 'queried');
  if (queries.length === 0) return [];
  const runs = rowRunsIn(history, scenario);
  const final = new Map(
    history.flatMap((entry) =>
      entry.kind === 'final' && entry.key.startsWith(ROWS) && entry.value !== undefined
        ? [[entry.key, entry.value] as const]
        : [],
    ),
  );
  const violations = queries.flatMap((entry): readonly Violation[] => {
    if (entry.isAtRest === true) {
      meet('at rest an index has the entries of its keys', entry.count > 0);
      if (new ModelQuery(entry).isAnsweredBy(final)) return [];
      const sentence = `At rest: ${describeQuery(entry)}, but the keys have ${[...final].join('; ')}`;
      return [{ kind: 'wrong-entries', sentence }];
    }
    const own = runs.find(({ steps }) => steps.includes(entry));
    if (entry.call !== undefined && (own?.committedByUs ?? Infinity) === Infinity) return [];
    meet('a query has every commit that was answered before it', entry.count > 0);
    const fault = faultOf(entry, possibleValues(entry, runs, own));
    return fault
      ? [{ kind: 'wrong-query', sentence: `${describeQuery(entry)}, but ${fault}` }]
      : [];
  });
  return [...violations, ...checkSerialOrder(runs)];
}

const writesOf = ({ steps }: RowRun): RowAccess[] =>
  steps.flatMap((step) => (step.kind === 'write' ? [step] : []));

const hasGot = (steps: RowRun['steps'], { key, value }: RowAccess): boolean =>
  value !== undefined &&
  steps.some((step) => step.kind === 'get' && step.key === key && step.value === value);

/** For each key, the values that the query may have met. */
function possibleValues(
  entry: QueriedEntry,
  runs: readonly RowRun[],
  own: RowRun | undefined,
): ReadonlyMap<Key, readonly Value[]> {
  const earlier = own?.steps.slice(0, own.steps.indexOf(entry)) ?? [];
  const writes = runs
    .filter((run) => run !== own && run.begunAtUs <= entry.atUs)
    .flatMap((run) => {
      const sinceUs = entry.sinceUs ?? own?.begunAtUs ?? 0;
      // Whoever has read a part of a commit must find the rest.
      const isKnown =
        run.committedByUs < sinceUs || writesOf(run).some((write) => hasGot(earlier, write));
      return writesOf(run).map((write) => ({ ...write, run, isKnown }));
    });
  const possible = new Map<Key, Value[]>();
  for (const [key, ofKey] of Map.groupBy(writes, (write) => write.key)) {
    const known = ofKey.filter(({ isKnown }) => isKnown);
    const standing = ofKey.filter(
      (old) =>
        !known.some(
          ({ run, isValidated }) =>
            run !== old.run &&
            (hasGot(run.steps, old) ||
              (isValidated === true && old.run.committedByUs < run.begunAtUs)),
        ),
    );
    const mayBeAbsent = known.length === 0 || standing.some(({ mayExpire }) => mayExpire === true);
    possible.set(key, [...standing.map(({ value }) => value), ...(mayBeAbsent ? [undefined] : [])]);
  }
  for (const step of earlier) {
    if (step.kind === 'write') possible.set(step.key, [step.value]);
    // The run's level may hold it to the version that it has read.
    else if (step.kind === 'get') possible.get(step.key)?.push(step.value);
  }
  return possible;
}

function faultOf(
  entry: QueriedEntry,
  possible: ReadonlyMap<Key, readonly Value[]>,
): string | undefined {
  const query = new ModelQuery(entry);
  const { rows, count, hasMore } = entry;
  const matches = (value: Value): boolean => query.matches(value);
  if (entry.method === 'count') {
    const all = [...possible.values()];
    const least = Math.min(all.filter((values) => values.every(matches)).length, query.limit);
    const most = Math.min(all.filter((values) => values.some(matches)).length, query.limit);
    return count >= least && count <= most ? undefined : `${least} to ${most} keys matched`;
  }
  const isOrdered = rows.slice(1).every((row, at) => query.isBefore(rows[at] ?? row, row));
  const isPage = rows.length <= query.limit && (!hasMore || rows.length === query.limit);
  if (!isOrdered || !isPage || new Map(rows).size < rows.length) return 'that is no page';
  const wrong = rows.find(([key, value]) => !matches(value) || !possible.get(key)?.includes(value));
  if (wrong !== undefined) return `${wrong[0]} had no such value that matched`;
  const last = hasMore ? rows.at(-1) : undefined;
  const missed = [...possible].find(
    ([key, values]) =>
      rows.every(([other]) => other !== key) &&
      values.every(
        (value) => query.matches(value) && (!last || query.isBefore([key, value], last)),
      ),
  );
  return missed && `${missed[0]} belonged on that page`;
}

/** The values after the run; `undefined` if it cannot have run alone on these. */
function after({ steps }: RowRun, before: ReadonlyMap<Key, string>): Map<Key, string> | undefined {
  const values = new Map(before);
  for (const step of steps) {
    if (step.kind === 'queried') {
      if (!new ModelQuery(step).isAnsweredBy(values)) return undefined;
    } else if (step.kind === 'get') {
      if (values.get(step.key) !== step.value) return undefined;
    } else if (step.value === undefined) values.delete(step.key);
    else values.set(step.key, step.value);
  }
  return values;
}

/** Searches an order of the serializable runs that respects real time, and explains all their answers. */
function checkSerialOrder(all: readonly RowRun[]): readonly Violation[] {
  if (all.some(({ isSerializable }) => !isSerializable)) return [];
  const isOpen = (run: RowRun): boolean => run.committedByUs === Infinity;
  const runs = all.filter((run) => !isOpen(run) || writesOf(run).length > 0);
  const expiring = new Set(
    runs.flatMap(writesOf).flatMap((one) => (one.mayExpire ? [one.value] : [])),
  );
  const tried = new Set<string>();
  let fewest = runs;
  const search = (left: RowRun[], values: ReadonlyMap<Key, string>): boolean => {
    if (left.every(isOpen)) return true;
    const state = JSON.stringify([left.map(({ id }) => id), [...values.values()].toSorted()]);
    if (tried.has(state)) return false;
    tried.add(state);
    if (left.length < fewest.length) fewest = left;
    const endUs = Math.min(...left.map(({ committedByUs }) => committedByUs));
    for (const [at, run] of left.entries()) {
      const next = run.begunAtUs <= endUs ? after(run, values) : undefined;
      if (next !== undefined && search(left.toSpliced(at, 1), next)) return true;
    }
    return [...values].some(
      ([key, value]) =>
        expiring.has(value) && search(left, new Map([...values].filter(([one]) => one !== key))),
    );
  };
  if (search(runs, new Map())) return [];
  const [first] = fewest.toSorted((a, b) => a.committedByUs - b.committedByUs);
  const queries = first?.steps.flatMap((step) =>
    step.kind === 'queried' ? describeQuery(step) : [],
  );
  return [
    {
      kind: 'phantom',
      sentence: `No order of the runs explains ${first?.id}. ${queries?.join('; ')}`,
    },
  ];
}
