/**
 * Random DAGs with waits, and what they compute. A wait's value follows from its path, so the interpreter
 * knows neither segments nor checkpoints, and none of the product's code.
 */
import { isRecord } from '@stormglass/control';
import { type DagEdge, type DagNode, must, parseCallAddress } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { lacksEdge } from '../checks/flow-interpreter.ts';
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import { withRequired } from '../workload/with-flows.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { callId, merge, work } from '../world/script.ts';
import { hashOf } from './play-segments.ts';

/** Which of several failures ends a sub-DAG depends on timing, so all errors count as the same. */
const digestOf = (value: unknown): string =>
  JSON.stringify(value ?? null, (name, member: unknown) => (name === 'error' ? true : member));

const FAILED = Symbol('failed');
const SKIPPED = Symbol('skipped');

/** Lists and sub-DAGs have no `n`, so a condition can tell them from a number. */
interface Value {
  readonly n: number;
}

const isAbove = (limit: number): string => `result.n != null && result.n > ${limit}`;

function computed(call: string, a: unknown, b: unknown): Value | typeof FAILED {
  const hash = hashOf(`${call} ${digestOf(a)} ${digestOf(b)}`);
  return hash % 9 === 0 ? FAILED : { n: hash % 100 };
}

/** `undefined` for a wait that times out, which fails a wait with a prompt. */
export const waitValue = (path: string, question: unknown): Value | undefined =>
  path.endsWith(':pause') || hashOf(path) % 4 === 0
    ? undefined
    : { n: hashOf(path + digestOf(question)) % 100 };

/** It counts its calls in a key that has the name of the run and of the call. */
export const counted: ScenarioFunction = {
  name: 'counted',
  parameters: ['a', 'b'],
  *script(a, b) {
    const { invocation, node, name = node } = must(parseCallAddress(yield* callId()), 'an address');
    yield* merge(`${invocation.split('~')[0]} ${name}`, { kind: 'counter', add: 1 });
    yield* work(hashOf(name) % 3);
    const result = computed(name, a, b);
    if (result === FAILED) throw new Error('busy');
    return result;
  },
};

function drawNode(random: Random, id: string, parts: readonly string[]): DagNode {
  const kind = drawOne(random, ['function', 'function', 'wait', ...parts.map(() => 'dag')]);
  const callee =
    kind === 'wait'
      ? { wait: { timeoutMs: 1_000, prompt: 'Which number?' } }
      : kind === 'dag'
        ? { dag: drawOne(random, parts) }
        : { function: counted.name };
  const port = kind === 'wait' ? 'question' : 'a';
  const each = {
    each: port,
    arguments: { [port]: [1, 2, 3] },
    concurrency: drawInteger(random, { min: 1, max: 3 }),
    continueOnError: drawChance(random, 0.5),
  };
  const repeat = {
    while: drawOne(random, [isAbove(65), 'error']),
    max: 3,
    into: port,
    ...(drawChance(random, 0.6) && { waitMs: 10 }),
  };
  const retry = drawChance(random, 0.3) && { retry: { maxRetries: 2, delayMs: 1 } };
  return { id, ...callee, ...retry, ...drawOne(random, [{}, {}, {}, each, { repeat }]) };
}

function drawDag(
  random: Random,
  name: string,
  parts: readonly string[],
  size: number,
): ScenarioDag {
  const nodes: DagNode[] = [{ id: 'n0', function: counted.name }];
  const edges: DagEdge[] = [];
  for (let index = 1; index < size; index += 1) {
    const node = drawNode(random, `n${index}`, parts);
    const ports = node.wait === undefined ? ['a', 'b'] : ['question'];
    for (const parameter of [...ports.filter((port) => port !== node.each), undefined]) {
      if (!drawChance(random, 0.45)) continue;
      const when = drawChance(random, 0.5)
        ? undefined
        : drawOne(random, [isAbove(30), 'else', 'error']);
      const { id: from } = drawOne(random, nodes);
      edges.push({ from, to: node.id, parameter, when, ...(when === 'error' && { value: '0' }) });
      if (when !== 'error' && drawChance(random, 0.5))
        edges.push({ from, to: node.id, when: 'error' }, { from, to: node.id });
    }
    nodes.push(node);
  }
  return { name, nodes, edges: withRequired(random.fork(`required in ${name}`), edges) };
}

/** The last DAG has the name, and may run those before it. */
export function drawWaitingFlow(random: Random, name: string): readonly ScenarioDag[] {
  const inner = drawDag(random, `${name}-inner`, [], 3);
  const middle = drawDag(random, `${name}-middle`, [inner.name], 3);
  return [inner, middle, drawDag(random, name, [inner.name, middle.name], 6)];
}

type Values = Readonly<Record<string, unknown>>;

export interface Interpreted {
  readonly hasFailed: boolean;
  readonly results: Values;
  /** By name, each call that may take effect, and whether it must: it is inside no call that fails. */
  readonly calls: ReadonlyMap<string, boolean>;
}

export function interpretFlow(dags: readonly ScenarioDag[]): Interpreted {
  const calls = new Map<string, boolean>();
  const noted = (name: string, outcome: unknown): unknown => {
    const isInside = (call: string): boolean =>
      /^[/[]/u.test(call.slice(name.length)) && call.startsWith(name);
    if (outcome === FAILED)
      for (const call of calls.keys().filter(isInside)) calls.set(call, false);
    return outcome;
  };
  const holds = (when: string | undefined, outcome: unknown): boolean => {
    if (outcome === SKIPPED || (outcome === FAILED) !== (when === 'error')) return false;
    const limit = when?.split('>')[1];
    return limit === undefined || (isRecord(outcome) && Number(outcome['n']) > Number(limit));
  };
  const once = (node: DagNode, name: string, values: Values): unknown => {
    if (node.wait !== undefined)
      return waitValue(name.replaceAll(/~\d/gu, ''), values['question']) ?? FAILED;
    if (node.dag === undefined) {
      const result = computed(name, values['a'], values['b']);
      if (result !== FAILED) calls.set(name, true);
      return result;
    }
    const { results, sinks, hasFailed } = walk(
      must(
        dags.find((dag) => dag.name === node.dag),
        'a DAG',
      ),
      `${name}/`,
      values,
    );
    const all = Object.values(results);
    return noted(name, hasFailed ? FAILED : all.length === 1 || sinks === 1 ? all[0] : results);
  };
  const retried = (node: DagNode, name: string, values: Values): unknown => {
    let outcome = once(node, name, values);
    for (let retry = 1; outcome === FAILED && retry <= (node.retry?.maxRetries ?? 0); retry += 1)
      outcome = once(node, `${name}~${retry}`, values);
    return outcome;
  };
  const play = (node: DagNode, name: string, values: Values): unknown => {
    const { each, repeat } = node;
    if (each !== undefined) {
      const list = values[each];
      if (!Array.isArray(list)) return FAILED;
      const items = list.map((item, at) =>
        retried(node, `${name}[${at}]`, { ...values, [each]: item }),
      );
      if (items.includes(FAILED) && node.continueOnError !== true) return noted(name, FAILED);
      return items.map((item) => (item === FAILED ? { error: true } : (item ?? null)));
    }
    if (repeat === undefined) return retried(node, name, values);
    for (let [round, given] = [0, values]; round < (repeat.max ?? 0); round += 1) {
      const outcome = retried(node, `${name}[${round}]`, given);
      if (!holds(repeat.while, outcome)) return noted(name, outcome);
      if (outcome !== FAILED) given = { ...values, [repeat.into ?? '']: outcome };
    }
    return noted(name, FAILED);
  };
  function walk({ nodes, edges }: ScenarioDag, prefix: string, open: Values) {
    const outcomes = new Map<string, unknown>();
    const from = (id: string) => edges.filter((edge) => edge.from === id);
    const isTaken = ({ from: id, when }: DagEdge): boolean =>
      holds(when, outcomes.get(id)) &&
      (when !== 'else' || !from(id).some((other) => other.when?.includes('>') && isTaken(other)));
    for (const node of nodes) {
      const into = edges.filter(({ to }) => to === node.id);
      const taken = into.filter(isTaken);
      const isOrder = ({ parameter }: DagEdge): boolean => parameter === undefined;
      const isSkipped = lacksEdge(into, taken);
      const values = Object.fromEntries([
        ...Object.entries(node.arguments ?? {}),
        ...Object.entries(open).filter(
          ([port, value]) => value !== undefined && into.every((edge) => edge.parameter !== port),
        ),
        ...taken.flatMap((edge) =>
          isOrder(edge)
            ? []
            : [[edge.parameter, edge.value === undefined ? outcomes.get(edge.from) : 0]],
        ),
      ]);
      outcomes.set(node.id, isSkipped ? SKIPPED : play(node, prefix + node.id, values));
    }
    const sinks = nodes.filter(({ id }) => from(id).every(({ when }) => when === 'error'));
    const isUnhandled = ({ id }: DagNode): boolean =>
      outcomes.get(id) === FAILED &&
      from(id)
        .filter(isTaken)
        .every(({ to }) => outcomes.get(to) === SKIPPED);
    const succeeded = sinks.filter(({ id }) => typeof outcomes.get(id) !== 'symbol');
    const results = Object.fromEntries(succeeded.map(({ id }) => [id, outcomes.get(id)]));
    return { results, sinks: sinks.length, hasFailed: nodes.some(isUnhandled) };
  }
  const { results, hasFailed } = walk(must(dags.at(-1), 'a DAG'), '', {});
  return { results: JSON.parse(digestOf(results)), hasFailed, calls };
}

/** The results of a run, as {@link interpretFlow} gives them. */
export const comparable = (results: ReadonlyMap<string, string | undefined>): unknown =>
  JSON.parse(
    digestOf(
      Object.fromEntries(Array.from(results, ([sink, text]) => [sink, text && JSON.parse(text)])),
    ),
  );
