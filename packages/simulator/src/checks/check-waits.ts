/**
 * The promises of runs with waits (docs/guides/waits.md), judged by the marks that their stages have left.
 */
import type { EffectsEntry, LookedUpEntry, RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import {
  FIRST_STAGE,
  LAST_STAGE,
  type PlannedWait,
  planOf,
  stageKeysOf,
  type StageMark,
  trailKeyOf,
  type WaitingPlan,
  type WaitingStep,
} from '../schedule/waiting-step.ts';
import { virtualUsOf } from '../world/sim-clock.ts';
import { earlyAnswer, hasChangedController } from './check-accepted.ts';
import { type Meet, type PromiseName, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

const SHAPE_PROMISES: Readonly<Record<WaitingStep['shape'], PromiseName>> = {
  row: 'each segment takes effect once: waits in a row',
  'side by side': 'each segment takes effect once: waits side by side',
  items: 'each segment takes effect once: waits in items',
  rounds: 'each segment takes effect once: waits in rounds',
  pauses: 'each segment takes effect once: pauses between rounds',
};

/** No worker's clock is further ahead. */
const CLOCK_AHEAD_MS_MAX = 500;

/** All that the history knows of one step's run. */
interface Run {
  readonly step: WaitingStep;
  readonly plan: WaitingPlan;
  readonly history: SimHistory;
  readonly effects: EffectsEntry;
  /** The marks of the stages that have taken effect. */
  readonly marks: ReadonlyMap<string, StageMark>;
  readonly requests: readonly RequestedEntry[];
  readonly lookUps: readonly LookedUpEntry[];
  /** How far the clock of a worker may be behind. */
  readonly behindUs: number;
  readonly meet: Meet;
}

type Rule = (run: Run) => Iterable<string>;

const requestsTo = ({ requests }: Run, what: RequestedEntry['what']) =>
  requests.filter((request) => request.what === what);

/** A request without an answer, or with 503, may have taken effect. */
const mayCount = ({ outcome }: RequestedEntry): boolean => outcome !== 'already-resumed';

const resumesOf = (run: Run, { path }: PlannedWait) =>
  requestsTo(run, 'resume').filter(({ wait }) => wait === path);

function askedUsOf(run: Run, { hasUntil }: PlannedWait): number {
  const [{ untilMs = Infinity } = {}] = hasUntil ? requestsTo(run, 'run-with-waits') : [];
  return virtualUsOf(untilMs);
}

/** The earliest time at which the wait may time out. Times are whole milliseconds. */
function dueUsOf(run: Run, wait: PlannedWait): number {
  const openedUs = run.marks.get(wait.behind)?.atUs ?? Infinity;
  return Math.min(openedUs + (wait.timeoutMs - 1) * 1000 - run.behindUs, askedUsOf(run, wait));
}

function* answers(run: Run): Iterable<string> {
  const { step, history, meet } = run;
  const answered = requestsTo(run, 'run-with-waits').filter(({ outcome }) => outcome === 'ok');
  for (const answer of answered) {
    yield* earlyAnswer(answer, history);
    if (answer.isAccepted !== true) yield `has ended as ${answer.run} before any checkpoint`;
    if (answer.run !== answered[0]?.run)
      yield `was accepted as ${answered[0]?.run} and as ${answer.run}`;
  }
  meet('a caller gets 202 at the first checkpoint', answered.length > 0 && !step.isAsync);
  meet('a repeated request gets the same 202', answered.length > 1);
}

/** Each stage takes effect at most once and whole, and only behind those that it needs. */
function* stagesOnce({ step, plan, effects: { values }, marks }: Run): Iterable<string> {
  const ofItems = plan.waits.map(({ before }) => marks.get(before)?.atUs);
  const trail = values.get(trailKeyOf(step.name)) ?? '';
  for (const [path, from] of plan.stages) {
    const count = Number(values.get(stageKeysOf(step.name, path)[0]) ?? 0);
    const mark = marks.get(path);
    if (
      path === LAST_STAGE &&
      mark !== undefined &&
      step.shape === 'items' &&
      mark.items?.join() !== ofItems.join()
    )
      yield `has given ${path} other results than those of its items`;
    if (count > 1) yield `has taken effect ${count} times at ${path}`;
    if (count > 0 !== (mark !== undefined) || count > 0 !== trail.includes(JSON.stringify(path)))
      yield `has left only a part of the writes of ${path}`;
    if (mark !== undefined && from !== undefined && mark.previous !== marks.get(from)?.atUs)
      yield `has given ${path} a result of ${from} whose writes have not taken effect`;
  }
}

function* status(run: Run): Iterable<string> {
  const { step, plan, history, marks, lookUps, meet } = run;
  const failing = plan.waits[step.failsBehind ?? -1];
  const cancels = requestsTo(run, 'cancel');
  if (failing !== undefined && marks.has(failing.before))
    yield `has kept the writes of ${failing.before}, which has failed`;
  for (const { status: found = 'not found', output = '', isLast, atUs } of lookUps) {
    const isRight =
      found === 'succeeded'
        ? marks.size === plan.stages.size && output.includes(`${marks.get(LAST_STAGE)?.atUs}`)
        : found === 'failed'
          ? failing !== undefined && output.includes('Planned.') && marks.has(failing.behind)
          : found === 'cancelled'
            ? cancels.some(({ sinceUs }) => sinceUs <= atUs) && !marks.has(LAST_STAGE)
            : !isLast && (found === 'running' || found === 'suspended');
    if (!isRight)
      yield `is ${found} after ${[...marks.keys()].join(', ') || 'no stage'}: ${output}`;
    meet('a failure takes no checkpoint back', found === 'failed');
  }
  const [first, last] = [marks.get(FIRST_STAGE), marks.get(LAST_STAGE)];
  if (first === undefined) return;
  // Nobody knows the id of a run whose 202 was lost, but it has to end all the same.
  if (last === undefined && failing === undefined && cancels.length === 0)
    yield `has stopped after ${[...marks.keys()].join(', ')}`;
  if (last === undefined) return;
  const [deleted] = requestsTo(run, 'delete definitions');
  meet(SHAPE_PROMISES[step.shape], plan.waits.length > 1);
  meet(
    'a run that waits outlives its controller',
    hasChangedController(history, first.atUs, last.atUs),
  );
  meet(
    'a run keeps its deleted definitions',
    deleted?.outcome === 'ok' && deleted.atUs < last.atUs,
  );
}

function* readsEarlier({ marks, meet }: Run): Iterable<string> {
  for (const [path, { segment, saw }] of marks) {
    const earlier = [...marks].flatMap(([other, mark]) => (mark.segment < segment ? other : []));
    for (const other of earlier.filter((one) => !saw.includes(one)))
      yield `has not read the writes of ${other} at ${path}, in its segment ${segment}`;
    for (const other of saw.filter((one) => !marks.has(one)))
      yield `has read writes of ${other} at ${path}, which have not taken effect`;
    meet('a segment reads the earlier ones', earlier.length > 0);
  }
}

/** The values that were first sent after this time, and yet taken. */
function takenAfter(run: Run, wait: PlannedWait, atUs: number): readonly RequestedEntry[] {
  const resumes = resumesOf(run, wait).filter(mayCount);
  const earlier = new Set(
    resumes.flatMap((resume) => (resume.sinceUs <= atUs ? [resume.version] : [])),
  );
  return resumes.filter(({ outcome, version }) => outcome === 'ok' && !earlier.has(version));
}

/** An open wait ends at the time that it was given, and takes no value after that. */
function* wrongUntil(
  run: Run,
  wait: PlannedWait,
  { atUs, untilUs }: { readonly atUs: number; readonly untilUs: number },
): Iterable<string> {
  const latestUs = Math.min(
    atUs + (wait.timeoutMs + CLOCK_AHEAD_MS_MAX) * 1000,
    askedUsOf(run, wait),
  );
  if (untilUs < dueUsOf(run, wait) || untilUs > latestUs)
    yield `shows the wrong time ${untilUs} µs for ${wait.path}`;
  for (const { version } of takenAfter(run, wait, Math.max(atUs, untilUs + 1000)))
    yield `has taken the value ${version} at ${wait.path} after its time`;
}

function* shownWaits(run: Run): Iterable<string> {
  const { step, plan, marks, lookUps, meet } = run;
  const { shape, concurrency = Infinity } = step;
  for (const { waits = [], atUs } of lookUps) {
    for (const [path, question, untilMs] of waits) {
      const wait = plan.waits.find((candidate) => candidate.path === path);
      if (wait === undefined || !marks.has(wait.behind)) yield `shows the wait ${path} too early`;
      else yield* wrongUntil(run, wait, { atUs, untilUs: virtualUsOf(untilMs) });
      if (wait?.asks === undefined) continue;
      if (!JSON.stringify(question ?? null).includes(`"atUs":${marks.get(wait.asks)?.atUs}`))
        yield `shows the question ${JSON.stringify(question)} at ${path}`;
      meet('a suspended run shows its questions');
    }
    if (shape !== 'items') continue;
    if (waits.length > concurrency)
      yield `has ${waits.length} items that wait, at a concurrency of ${concurrency}`;
    meet('an item that waits keeps its place', waits.length > 0 && plan.waits.length > concurrency);
  }
}

/** A wait continues with the one value that it has taken, and without one only when its time has come. */
function* endOfWait(run: Run, wait: PlannedWait): Iterable<string> {
  const { marks, meet } = run;
  const { path, isPassedOn } = wait;
  const resumes = resumesOf(run, wait);
  const taken = resumes.filter(({ outcome }) => outcome === 'ok');
  const values = new Set(taken.map((one) => (one.hasKey === true ? one.version : one)));
  if (values.size > 1)
    yield `has taken the values ${taken.map(({ version }) => version).join(' and ')} at ${path}`;
  const mark = marks.get(wait.before);
  if (mark === undefined) return;
  const dueUs = dueUsOf(run, wait);
  const isOfMark = (one: RequestedEntry): boolean => !isPassedOn || one.version === mark.value;
  for (const { version } of taken.filter((one) => !isOfMark(one)))
    yield `has taken the value ${version} at ${path}, and has continued with ${mark.value}`;
  const isResumed = resumes.some(
    (resume) => mayCount(resume) && isOfMark(resume) && resume.sinceUs <= mark.atUs,
  );
  if (!isResumed && mark.value !== null)
    yield `has continued with ${mark.value} at ${path}, which it has not taken`;
  else if (!isResumed && mark.atUs < dueUs)
    yield `has ended ${path} ${(dueUs - mark.atUs) / 1000} ms before its time`;
  const openedUs = marks.get(wait.behind)?.atUs ?? 0;
  const isByUntil = dueUs < openedUs + (wait.timeoutMs - 1) * 1000 - run.behindUs;
  if (!isResumed && dueUs > openedUs)
    meet(isByUntil ? 'no wait ends before its "until"' : 'no wait ends before its timeout');
  for (const { atUs } of taken) {
    meet('a wait continues with the value that it has taken', isPassedOn);
    meet('a resume ends a pause early', !isPassedOn && mark.atUs < dueUs);
    meet('a value that comes before its wait is kept', atUs < openedUs);
  }
}

/** A resume is refused only if another, the timeout, a cancellation or a failure may have come first. */
function* refusals(run: Run, wait: PlannedWait): Iterable<string> {
  const resumes = resumesOf(run, wait);
  for (const { atUs, version, endedBy } of resumes.filter((resume) => !mayCount(resume))) {
    const isEarlier = ({ sinceUs }: RequestedEntry): boolean => sinceUs <= atUs;
    const causes = [
      resumes.filter(mayCount).some(isEarlier) && 'request',
      dueUsOf(run, wait) <= atUs && 'timeout',
      requestsTo(run, 'cancel').some(isEarlier) && 'cancellation',
    ].filter((cause) => cause !== false);
    const isRight =
      endedBy === undefined
        ? causes.length > 0 || run.step.failsBehind !== undefined
        : causes.includes(endedBy);
    if (!isRight)
      yield `has refused the value ${version} at ${wait.path} for ${endedBy ?? 'nothing'}, which had not ended that wait`;
    run.meet('a later resume is refused, and told what came first', endedBy !== undefined);
  }
}

/** Each try of a resume with an idempotency key is told whether that resume has counted. */
function* repeats(run: Run, wait: PlannedWait): Iterable<string> {
  const withKeys = resumesOf(run, wait).filter(({ hasKey }) => hasKey === true);
  for (const [version, tries] of Map.groupBy(withKeys, (key) => key.version)) {
    const isTaken = tries.some(({ outcome }) => outcome === 'ok');
    const hasCounted = isTaken || run.marks.get(wait.before)?.value === version;
    if (hasCounted && !tries.every(mayCount))
      yield `has taken the value ${version} at ${wait.path}, and refused its repeat`;
    run.meet('a repeated resume gets its first answer', isTaken && tries.length > 1);
  }
}

function* cancellation(run: Run): Iterable<string> {
  const cancel = requestsTo(run, 'cancel').find(({ outcome }) => outcome === 'ok');
  if (cancel === undefined) return;
  for (const wait of run.plan.waits) {
    const resumes = resumesOf(run, wait).filter(mayCount);
    if (takenAfter(run, wait, cancel.atUs).length > 0)
      yield `has taken a value at ${wait.path} after it was cancelled`;
    const endedUs = Math.min(dueUsOf(run, wait), ...resumes.map(({ sinceUs }) => sinceUs));
    const isLater = Math.max(endedUs, run.marks.get(wait.behind)?.atUs ?? 0) > cancel.atUs;
    if (isLater && run.marks.has(wait.before))
      yield `has continued behind ${wait.path} after it was cancelled`;
    run.meet('no segment begins after a cancellation', isLater);
  }
}

const atEachWait =
  (rule: (run: Run, wait: PlannedWait) => Iterable<string>): Rule =>
  (run) =>
    run.plan.waits.flatMap((wait) => [...rule(run, wait)]);

const RULES: readonly (readonly [kind: string, rule: Rule])[] = [
  ['waiting-answer', answers],
  ['segment-effect', stagesOnce],
  ['waiting-status', status],
  ['segment-read', readsEarlier],
  ['shown-wait', shownWaits],
  ['wait-end', atEachWait(endOfWait)],
  ['refused-resume', atEachWait(refusals)],
  ['repeated-resume', atEachWait(repeats)],
  ['cancellation', cancellation],
];

export function checkWaits(
  history: SimHistory,
  { clients, workers }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const steps = clients.flat().filter((step) => step.do === 'run-with-waits');
  const behindUs = Math.max(
    0,
    ...workers.map(({ clock }) => -clock.skewMs * 1000 - (clock.driftPpm * effects.atUs) / 1e6),
    ...workers.map(({ clock }) => -clock.skewMs * 1000),
  );
  return steps.flatMap((step) => {
    const plan = planOf(step);
    const marks = new Map<string, StageMark>();
    for (const path of plan.stages.keys()) {
      const text = effects.values.get(stageKeysOf(step.name, path)[1]);
      if (text !== undefined) marks.set(path, JSON.parse(text));
    }
    const own = history.filter((entry) => 'name' in entry && entry.name === step.name);
    const requests = own.filter((entry) => entry.kind === 'requested');
    const lookUps = own.filter((entry) => entry.kind === 'looked-up');
    const run = { step, plan, history, effects, marks, requests, lookUps, behindUs, meet };
    return RULES.flatMap(([kind, rule]) =>
      Array.from(rule(run), (what) => ({ kind, sentence: `${step.name} ${what}` })),
    );
  });
}
