/**
 * The promises of notes: a start runs once if and only if its starter commits, and a key trigger reads the
 * last change of each key, in no more runs than there were changes (docs/internals/commits.md#notes).
 */
import { DEFAULT_LEVEL, isCausal, type Key, START_LIMITS } from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import {
  partsOfTouch,
  replacedKeyOf,
  type RunSpan,
  type SeenChange,
  startKeysOf,
  type StartStep,
  type TouchStep,
  watchKeysOf,
  type WatchStep,
} from '../schedule/note-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { queueKeyOf } from './check-accepted.ts';
import { wrongChanges } from './check-each-change.ts';
import { wrongSignal } from './check-signals.ts';
import { type Meet, type PromiseName, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

type Values = ReadonlyMap<Key, string>;

/** One trigger and one key. */
interface Watched {
  /** The name of the keys which the trigger's runs write. */
  readonly name: string;
  readonly key: Key;
  readonly trigger: Pick<WatchStep, 'name' | 'manner'>;
  readonly touches: readonly TouchStep[];
}

function* wrongStarts(step: StartStep, values: Values): Iterable<string> {
  const { name, runs, fails, flushes = false, afterMs = 0 } = step;
  const [ends = '0', mark] = startKeysOf(name).map((key) => values.get(key));
  if (fails && ends !== '0') yield `${name} has failed, and yet committed`;
  if (Number(ends) > 1) yield `${name} has committed ${ends} times`;
  const commits = flushes ? `${Number(mark !== undefined)}` : ends;
  for (let index = 0; index < runs; index += 1) {
    const run = `${name}/${index}`;
    const [count = '0', read, beganUs] = startKeysOf(run).map((key) => values.get(key));
    if (count !== commits) yield `${run} has run ${count} times, for ${commits} commits of ${name}`;
    // A later attempt flushes a mark of its own.
    else if (flushes ? read === 'null' : read !== mark)
      yield `${run} has read ${read}, although ${name} has written ${mark}`;
    else if (!flushes && Number(beganUs) < Number(mark) + (afterMs - 1) * 1000)
      yield `${run} has begun before its time`;
  }
}

function watchedIn({ clients }: Scenario): readonly Watched[] {
  const steps = clients.flat();
  const watches = steps.filter((step) => step.do === 'watch');
  const byName = Map.groupBy(
    steps.filter((step) => step.do === 'touch'),
    ({ name }) => name,
  );
  return [...byName].flatMap(([name, touches]) => {
    const [owner, rest] = partsOfTouch(name);
    const first = watches.find((watch) => watch.name === owner) ?? { name: owner };
    return [first, ...watches.filter(({ beside }) => beside === owner)].map((trigger) => ({
      ...{ trigger, touches },
      name: trigger.name + rest,
      key: watchKeysOf(name)[0],
    }));
  });
}

/** Every attempt flushes again, and an import may be undone. */
function changesOf({ by, how }: TouchStep): number {
  if (how === 'flush' || by === 'import') return Infinity;
  return how === 'expiry' ? 2 : Number(how !== 'replicas');
}

const changesMaxOf = ({ touches }: Watched): number =>
  touches.reduce((sum, touch) => sum + changesOf(touch), 0);

const seenBy = ({ name }: Watched, values: Values): readonly SeenChange[] =>
  JSON.parse(values.get(watchKeysOf(name)[3]) ?? '[]');

function* wrongRuns(watched: Watched, values: Values): Iterable<string> {
  const { name, key, trigger } = watched;
  const value = values.get(key) ?? 'null';
  const [, runs = '0', copy = 'null'] = watchKeysOf(name).map((watchKey) => values.get(watchKey));
  if (trigger.manner === 'off') {
    if (runs !== '0') yield `${name} has had ${runs} runs, although its trigger is off`;
  } else if (trigger.manner === 'each') {
    const now = value === 'null' ? null : Number(value);
    yield* wrongChanges({
      ...watched,
      value: now,
      runs: Number(runs),
      seen: seenBy(watched, values),
      replacedBy: (version) => {
        const text = values.get(replacedKeyOf(name, version));
        return text === undefined ? undefined : Number(text);
      },
    });
  } else if (trigger.manner === 'echoes') {
    const wanted = value === 'null' ? 0 : START_LIMITS.depthMax;
    if (Number(runs) !== wanted) yield `${name} has had a chain of ${runs} runs`;
  } else if (Number(runs) > changesMaxOf(watched))
    yield `${name} has had ${runs} runs for ${changesMaxOf(watched)} changes`;
  else if (copy !== (Number(value) < 0 ? 'null' : value))
    yield `${name} is ${value}, but the last run of its trigger has read ${copy}`;
}

const ofKind = (kind: string, sentences: Iterable<string>): readonly Violation[] =>
  Array.from(sentences, (sentence) => ({ kind, sentence }));

/**
 * The violations that the keys alone show. Before the rest they may only mean that a run is still due.
 * @param values the keys of the services
 */
export const violationsOfNotes = (scenario: Scenario, values: Values): readonly Violation[] => [
  ...scenario.clients
    .flat()
    .flatMap((step) =>
      step.do === 'start' ? ofKind('started-run', wrongStarts(step, values)) : [],
    ),
  ...watchedIn(scenario).flatMap((one) => ofKind('triggered-run', wrongRuns(one, values))),
];

interface Judged {
  readonly history: SimHistory;
  readonly values: Values;
  readonly requests: readonly RequestedEntry[];
  readonly meet: Meet;
}

function* lostStarter(step: StartStep, { values, requests, meet }: Judged): Iterable<string> {
  const { name, fails, flushes = false, afterMs } = step;
  const { outcome } = requests.find((request) => request.name === name) ?? {};
  const [hasEnded, hasMark] = startKeysOf(name).map((key) => values.has(key));
  if (outcome === 'ok' && (flushes ? hasMark !== true : !fails && hasEnded !== true))
    yield `${name} was answered with success, and has not committed`;
  meet('a start runs once, and reads its starter', hasEnded === true);
  meet('a starter that fails starts nothing', !flushes && outcome === 'function-failed');
  meet('a flush commits the starts so far', flushes && fails && hasMark === true);
  meet(
    'a start does not run before its "at"',
    !flushes && afterMs !== undefined && hasEnded === true,
  );
}

function promiseOf({ by, how, version }: TouchStep): PromiseName {
  if (by === 'import') return 'a trigger sees an import';
  if (how === 'expiry') return 'a trigger sees an expiry';
  if (how === 'update') return 'a trigger sees a validated commit';
  if (how === 'merge' || how === 'flush') return `a trigger sees a ${how}`;
  return `a trigger sees a ${by ? 'function' : 'client'}'s ${version === null ? 'delete' : 'put'}`;
}

/** A lost note shows only if it is that of the key's last change. */
function meetLastChange({ name, key, touches }: Watched, { history, values, meet }: Judged): void {
  const last = touches.at(-1);
  if (last === undefined || !values.has(watchKeysOf(name)[1])) return;
  meet(promiseOf(last));
  if (last.isSpread !== true || touches.length > 1) return;
  const hasTwoPhases = history.some((one) => one.kind === 'second-phase' && one.changed === key);
  meet(`a trigger sees a commit in ${hasTwoPhases ? 'two phases' : 'one batch'}`);
}

/** Whether a request can still take effect after its client has sent the next one. */
const outlivesReply = (request: RequestedEntry | undefined): boolean =>
  request?.isAccepted === true || request?.outcome !== 'ok';

/**
 * [SIM40] Whether the write at `index` overlapped a last-writer-wins delete. If the delete has the later
 * timestamp and commits first, the key is absent throughout, so its trigger has no change to run for.
 *
 * @param requests the requests for `touches`, in the same order
 */
function canLoseToDelete(
  index: number,
  requests: readonly RequestedEntry[],
  touches: readonly TouchStep[],
): boolean {
  const isLastWriterWins = (at: number): boolean => !isCausal(touches[at]?.level ?? DEFAULT_LEVEL);
  return requests.some(
    ({ version }, at) =>
      version === null &&
      [at, index].every(isLastWriterWins) &&
      outlivesReply(requests[Math.min(at, index)]),
  );
}

function* wrongManners(watched: Watched, judged: Judged): Iterable<string> {
  const { name, key, trigger, touches } = watched;
  const { history, values, meet } = judged;
  const requests = judged.requests.filter((request) => request.name === touches[0]?.name);
  const isAnswered = requests.length === touches.length && requests.at(-1)?.outcome === 'ok';
  for (const { holders } of requests) {
    if ((holders ?? 1) > 1) yield `${key} has ${holders} holders, although it is watched`;
    meet('a watched key gets no replicas', holders !== undefined);
  }
  meet('a trigger that is off does not run', isAnswered && trigger.manner === 'off');
  meet('a chain of changes ends after 16 runs', isAnswered && trigger.manner === 'echoes');
  if (trigger.manner === 'each') {
    const seen = seenBy(watched, values);
    // A write without an answer may not have happened, and a delete of an absent key changes nothing.
    const wasWritten = requests.some(
      ({ version, outcome }, index) =>
        version !== null && outcome === 'ok' && !canLoseToDelete(index, requests, touches),
    );
    if (isAnswered && wasWritten && seen.length === 0)
      yield `${name} was changed, and has had no run`;
    meet('each change has one run', seen.length > 2);
    meet(
      'an expiry is told with the value before',
      seen.some(([cause]) => cause === 'expiry'),
    );
    return;
  }
  if (trigger.manner === 'off' || trigger.manner === 'echoes') return;
  const calls = history.filter((entry) => entry.kind === 'service-call');
  const own = calls.filter((call) => call.changed === key && call.name === trigger.name);
  const runs = new Set(own.map(({ run }) => run)).size;
  if (runs > changesMaxOf(watched)) yield `${name} has begun ${runs} runs for fewer changes`;
  const [only] = touches.length === 1 ? touches : [];
  if (
    isAnswered &&
    only !== undefined &&
    only.version !== null &&
    only.how !== 'replicas' &&
    runs === 0
  )
    yield `${name} was changed, and has had no run`;
  meet('a change whose run fails is not repeated', runs > 0 && only?.version === -1 && !only.by);
  const spans: readonly RunSpan[] = JSON.parse(values.get(watchKeysOf(name)[3]) ?? '[]');
  const inOrder = spans.toSorted(([a], [b]) => a - b);
  if (inOrder.some(([beganUs], at) => beganUs < (inOrder[at - 1]?.[1] ?? 0)))
    yield `${name} has had two runs at a time`;
  meet('a key has one run at a time', spans.length > 1);
  meet('a suspended run holds no change back', spans.length > 1 && trigger.manner === 'suspends');
  if (!isAnswered) return;
  meetLastChange(watched, judged);
  if (only === undefined || only.how === 'expiry') return;
  const { run = null } = requests[0] ?? {};
  for (const [, , by] of spans) {
    if (by !== run) yield `${name} was changed by ${run}, but its run was notified of ${by}`;
    meet('a change names the run that made it', run !== null);
  }
}

/** A crash between the removal of a note and the record of its run would lose the run. */
function* earlyRemovals({ history, requests, meet }: Judged): Iterable<string> {
  // A trigger whose request was lost may have left a watch, whose notes need no run.
  if (requests.some(({ what, outcome }) => what === 'watch' && outcome !== 'ok')) return;
  const saved = new Set<string>();
  for (const entry of history) {
    if (entry.kind === 'controller-saved') for (const key of entry.keys) saved.add(key);
    if (entry.kind !== 'note-removed') continue;
    if (!saved.has(queueKeyOf(entry.run)) && !saved.has(`suspended/${entry.run}`))
      yield `The note of ${entry.run} is removed before that run has a record`;
    meet('a note stays until its run is durable');
  }
}

export function checkNotes(
  history: SimHistory,
  scenario: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const { values } = history.find((entry) => entry.kind === 'effects') ?? {};
  if (values === undefined) return [];
  const requests = history.filter((entry) => entry.kind === 'requested');
  const judged = { history, values, requests, meet };
  const starts = scenario.clients.flat().filter((step) => step.do === 'start');
  const signals = scenario.clients.flat().filter((step) => step.do === 'signal');
  return [
    ...violationsOfNotes(scenario, values),
    ...signals.flatMap((step) => ofKind('signalled-run', wrongSignal(step, history, values, meet))),
    ...ofKind('early-removal', earlyRemovals(judged)),
    ...starts.flatMap((step) => ofKind('started-run', lostStarter(step, judged))),
    ...watchedIn(scenario).flatMap((one) => ofKind('triggered-run', wrongManners(one, judged))),
  ];
}
