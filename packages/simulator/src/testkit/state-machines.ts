/**
 * The control flow of 225 public state machines of Step Functions: as DAGs, and as an interpreter walks it.
 * Every state adds to a trail, from which choices and failures are drawn.
 */
import { readFileSync } from 'node:fs';
import { type DagEdge, type DagNode, must } from '@stormglass/core';
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import { work } from '../world/script.ts';
import { hashOf } from './play-segments.ts';

interface State {
  readonly type: string;
  readonly next?: readonly number[];
  readonly catch?: readonly number[];
  readonly inner?: readonly Machine[];
}
type Machine = readonly State[];

export function readStateMachines(): readonly Machine[] {
  const text = readFileSync(new URL('./state-machines.json', import.meta.url), 'utf8');
  const { machines }: { machines: { states: Machine }[] } = JSON.parse(text);
  return machines.map(({ states }) => states);
}

const ROUNDS_MAX = 4;
const CAUGHT = 'caught';

const extended = (trail: unknown, part: unknown): string =>
  hashOf(JSON.stringify([trail, part ?? null])).toString(36);
const wayOf = (trail: string, { next = [] }: State): number | undefined =>
  next[hashOf(trail) % next.length];
const fails = (trail: string, state: State): boolean =>
  state.type === 'Fail' || (state.catch !== undefined && hashOf(`${trail}!`) % 3 === 0);
const itemsOf = (trail: string): string[] =>
  Array.from({ length: hashOf(`${trail}#`) % 4 }, (_, index) => `${trail}${index}`);

/** The value that a callback gets. A wait for a time has none. */
export const callbackValue = (question: unknown): string | undefined =>
  typeof question === 'string' ? `re ${question}` : undefined;

/** The jumps that close a loop, as `from to`. */
function backJumpsOf(machine: Machine): { reached: Set<number>; back: Set<string> } {
  const [reached, open, back] = [new Set<number>(), new Set<number>(), new Set<string>()];
  const visit = (at: number): void => {
    reached.add(at);
    open.add(at);
    for (const to of [...(machine[at]?.next ?? []), ...(machine[at]?.catch?.slice(0, 1) ?? [])]) {
      if (open.has(to)) back.add(`${at} ${to}`);
      else if (!reached.has(to)) visit(to);
    }
    open.delete(at);
  };
  visit(0);
  return { reached, back };
}

/** The trail at the machine's end; `undefined` if it fails. */
export function interpret(machine: Machine, first: string): string | undefined {
  const { back } = backJumpsOf(machine);
  let [at, trail, rounds] = [0, first, 1];
  for (;;) {
    const state = must(machine[at], 'a state');
    trail = extended(trail, at);
    const values = fails(trail, state) ? [undefined] : valuesIn(state, trail);
    const hasFailed = values.flat().includes(undefined);
    if (!hasFailed) trail = values.reduce(extended, trail);
    const to = hasFailed ? state.catch?.[0] : wayOf(trail, state);
    if (to === undefined) return hasFailed ? undefined : trail;
    if (hasFailed) trail = CAUGHT;
    if (back.has(`${at} ${to}`)) rounds += 1;
    if (rounds > ROUNDS_MAX) return undefined;
    at = to;
  }
}

function valuesIn({ type, inner = [] }: State, trail: string): readonly unknown[] {
  if (type === 'Wait') return [null];
  if (type === 'Callback') return [callbackValue(trail)];
  return inner.map((machine) =>
    type === 'Map'
      ? itemsOf(trail).map((item) => interpret(machine, item))
      : interpret(machine, trail),
  );
}

/** Arguments come as JSON, in the shapes that {@link dagsOfMachine} gives them. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names the shape
const as = <T>(value: unknown): T => JSON.parse(JSON.stringify(value ?? null));

const scripted = (
  name: string,
  parameters: readonly string[],
  compute: (...values: readonly unknown[]) => unknown,
): ScenarioFunction => ({
  name,
  parameters,
  required: parameters,
  *script(...values) {
    yield* work(0.1);
    return compute(...values);
  },
});

export const stateFunctions = [
  scripted('enter', ['from'], (from) => from),
  scripted('jump', ['trail', 'to'], (trail, jump) => ({ trail, jump })),
  scripted('leave', ['end'], (end) => end),
  scripted('state', ['trail', 'at', 'state'], (before, at, state) => {
    const trail = extended(before, at);
    if (fails(trail, as(state))) throw new Error('failed');
    return { trail, items: itemsOf(trail), way: wayOf(trail, as(state)) };
  }),
  scripted('gather', ['trail', 'value', 'state'], (before, value, state) => {
    const trail = extended(before, value);
    return { trail, way: wayOf(trail, as(state)) };
  }),
];

/** The last DAG has the name, and the port `trail`. A loop is a `repeat` on the DAG of all states. */
export function dagsOfMachine(name: string, machine: Machine): readonly ScenarioDag[] {
  const { reached, back } = backJumpsOf(machine);
  const dags: ScenarioDag[] = [];
  const nodes: DagNode[] = [{ id: 'enter', function: 'enter' }];
  const edges: DagEdge[] = [];
  const pass = (from: string, to: string, more?: Partial<DagEdge>): number =>
    edges.push({ from, to, parameter: 'trail', value: 'result.trail', ...more });
  const targetOf = (at: number, to: number): string => {
    if (!back.has(`${at} ${to}`)) return `s${to}`;
    const id = `jump${to}`;
    if (nodes.every((node) => node.id !== id)) {
      nodes.push({ id, function: 'jump', arguments: { to } });
      if (to > 0) pass('enter', `s${to}`, { when: `result.jump == ${to}` });
    }
    return id;
  };
  pass('enter', 's0', { when: 'result.jump == 0' });
  for (const at of reached) {
    const { inner = [], ...state } = must(machine[at], 'a state');
    const id = `s${at}`;
    nodes.push({ id, function: 'state', arguments: { at, state } });
    const parts = inner.map((innerMachine, index): DagNode => {
      const dag = `${name}-${at}-${index}`;
      dags.push(...dagsOfMachine(dag, innerMachine));
      const each = state.type === 'Map' ? { each: 'trail', concurrency: 2 } : undefined;
      pass(id, `${id}-${index}`, each && { value: 'result.items' });
      return { id: `${id}-${index}`, dag, ...each };
    });
    if (state.type === 'Wait' || state.type === 'Callback') {
      parts.push({ id: `${id}-0`, wait: { timeoutMs: 1_000 } });
      pass(id, `${id}-0`, { parameter: state.type === 'Wait' ? undefined : 'question' });
    }
    let last = id;
    for (const part of parts) {
      const gather = `${part.id}-end`;
      nodes.push(part, { id: gather, function: 'gather', arguments: { state } });
      pass(last, gather);
      edges.push({ from: part.id, to: gather, parameter: 'value' });
      last = gather;
    }
    for (const to of new Set(state.next))
      pass(last, targetOf(at, to), { when: `result.way == ${to}` });
    for (const to of state.catch?.slice(0, 1) ?? []) {
      for (const from of [id, ...parts.map((part) => part.id)])
        pass(from, targetOf(at, to), { when: 'error', value: `'${CAUGHT}'` });
    }
  }
  const repeat = { while: 'result.jump != undefined', into: 'from', max: ROUNDS_MAX };
  const whole = {
    name,
    nodes: [
      { id: 'first', function: 'jump', arguments: { to: 0 } },
      { id: 'loop', dag: `${name}-states`, repeat },
      { id: 'leave', function: 'leave' },
    ],
    edges: [
      { from: 'first', to: 'loop', parameter: 'from' },
      { from: 'loop', to: 'leave', parameter: 'end', value: 'result.trail' },
    ],
  };
  return [...dags, { name: `${name}-states`, nodes, edges }, whole];
}
