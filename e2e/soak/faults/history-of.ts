/**
 * Converts a recorded run to the checkers' format. Each value names its write and its call, so reading a
 * write of an abandoned attempt is detected.
 */
import {
  shapes,
  type Action,
  type Performed,
  type Observation,
  type TaggedValue,
} from './perform.ts';
import type { RecordedInvocation, AtRest, RecordedRun } from './record-run.ts';

/** The checkers' JSON format. Omitted fields take their defaults. */
export interface HistoryJson {
  readonly isComplete: boolean;
  readonly invocations: readonly unknown[];
  readonly sessions: readonly unknown[];
  readonly atRest: readonly unknown[];
}

/** The call (`<invocation label>.<node>`) that a write's label belongs to. */
const callOf = (write: string): string => write.slice(0, write.lastIndexOf('.'));

const isWrite = (action: Action): action is Extract<Action, { label: string }> =>
  action.kind === 'put' || action.kind === 'delete' || action.kind === 'add';

/** Which attempt of a call each value comes from. */
class Calls {
  /** Call → the `cloud.id` whose writes count. */
  readonly #counted = new Map<string, string>();
  /** Call → further ids whose writes were seen. */
  readonly foreign = new Map<string, Set<string>>();

  count(call: string, by: string): void {
    this.#counted.set(call, by);
  }

  /** The label of the write that produced this value. Writes of other attempts get a suffix. */
  nameOf({ write, by }: TaggedValue): string {
    const call = callOf(write);
    const counted = this.#counted.get(call) ?? by;
    this.#counted.set(call, counted);
    if (counted === by) return write;
    const others = this.foreign.get(call) ?? new Set();
    this.foreign.set(call, others.add(by));
    return `${write} by ${by}`;
  }
}

function operationOf({ action, found, state }: Observation, calls: Calls): unknown {
  const { key } = action;
  if (isWrite(action)) return writeOf(action);
  if (action.kind === 'count') {
    return { kind: 'read', key, ...(typeof state === 'number' ? { state } : { values: [] }) };
  }
  const names = (found ?? []).map((stored) => calls.nameOf(stored));
  return action.kind === 'get'
    ? { kind: 'read', key, value: names[0] ?? null }
    : { kind: 'read', key, values: names };
}

const effects = {
  put: { kind: 'put' },
  delete: { kind: 'delete' },
  add: { kind: 'counter', add: 1 },
};

const writeOf = ({ kind: operation, key, label }: Extract<Action, { label: string }>): unknown => ({
  kind: 'write',
  key,
  value: label,
  effect: effects[operation],
});

const ABANDONED = 100;

function sessionsOf(invocation: RecordedInvocation, calls: Calls): readonly unknown[] {
  const { outcome, label, plans } = invocation;
  if (outcome.status === 'ok') {
    return outcome.performed.map(({ node, by, seen }) => ({
      id: by,
      invocation: label,
      attempt: outcome.attempts,
      node,
      operations: seen.map((entry) => operationOf(entry, calls)),
    }));
  }
  return Object.entries(plans).map(([node, plan]) => ({
    id: `${label}.${node}`,
    invocation: label,
    attempt: 1,
    node,
    operations: plan.filter(isWrite).map(writeOf),
  }));
}

/** Sessions for the abandoned attempts whose writes somebody has read. */
function foreignSessionsOf({ label, plans }: RecordedInvocation, calls: Calls): readonly unknown[] {
  return Object.entries(plans).flatMap(([node, plan]) =>
    [...(calls.foreign.get(`${label}.${node}`) ?? [])].map((by) => ({
      id: by,
      invocation: label,
      attempt: ABANDONED,
      node,
      operations: plan
        .filter(isWrite)
        .filter(({ kind: operation }) => operation === 'put')
        .map((action) => writeOf({ ...action, label: `${action.label} by ${by}` })),
    })),
  );
}

/** The edges of the shape, and those along which the calls have found each other's marks. */
function edgesOf(shape: string, performed: readonly Performed[] = []): readonly unknown[] {
  const drawn = shapes[shape]?.edges ?? [];
  const found = performed.flatMap(({ follows, node }) =>
    follows === undefined || drawn.some(({ from, to }) => from === follows && to === node)
      ? []
      : [{ from: follows, to: node }],
  );
  return [...drawn, ...found].map(({ from, to }) => [from, to]);
}

const attemptsOf = (
  { outcome, shape }: RecordedInvocation,
  hasForeign: boolean,
): readonly unknown[] => [
  outcome.status === 'ok'
    ? { number: outcome.attempts, status: 'committed', edges: edgesOf(shape, outcome.performed) }
    : { number: 1, status: outcome.status === 'failed' ? 'abandoned' : 'unknown' },
  ...(hasForeign ? [{ number: ABANDONED, status: 'abandoned' }] : []),
];

const answersOf = ({ outcome }: RecordedInvocation): readonly unknown[] =>
  outcome.status === 'unknown'
    ? []
    : [
        {
          status: outcome.status,
          ...(outcome.status === 'ok' ? { attempt: outcome.attempts } : {}),
        },
      ];

const heldOf = (place: AtRest, calls: Calls): readonly unknown[] => [
  ...[...place.registers].map(([key, values]) => ({
    key,
    values: values.map((stored) => calls.nameOf(stored)),
  })),
  ...[...place.deleted].map((key) => ({ key, value: null })),
  ...[...place.counters].map(([key, state]) =>
    state === null ? { key, values: [] } : { key, state },
  ),
];

export function historyOf({ invocations, atRest }: RecordedRun): HistoryJson {
  const calls = new Calls();
  for (const { label, outcome } of invocations) {
    if (outcome.status !== 'ok') continue;
    const noteCall = ({ node, by }: Performed): void => calls.count(`${label}.${node}`, by);
    outcome.performed.forEach(noteCall);
  }
  const sessions = invocations.flatMap((invocation) => sessionsOf(invocation, calls));
  const places = atRest.map((place) => ({ place: place.place, held: heldOf(place, calls) }));
  const foreign = invocations.flatMap((invocation) => foreignSessionsOf(invocation, calls));
  return {
    isComplete: invocations.every(({ outcome }) => outcome.status !== 'unknown'),
    invocations: invocations.map((invocation) => ({
      id: invocation.label,
      level: invocation.level,
      ...(invocation.continues === undefined ? {} : { continues: invocation.continues }),
      edges: edgesOf(invocation.shape),
      attempts: attemptsOf(
        invocation,
        Object.keys(invocation.plans).some((node) =>
          calls.foreign.has(`${invocation.label}.${node}`),
        ),
      ),
      answers: answersOf(invocation),
    })),
    sessions: [...sessions, ...foreign],
    atRest: places,
  };
}
