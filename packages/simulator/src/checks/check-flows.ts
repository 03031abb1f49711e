/**
 * Compares every attempt of a drawn flow or order with the interpreter: its calls, arguments and answer.
 */
import { type DagEdge, must, parseCallAddress } from '@stormglass/core';
import type { AnswerEntry, CalledEntry, EndedEntry, SimHistory } from '../history/history.ts';
import type { InvokeStep, Scenario, ScenarioDag } from '../schedule/scenario.ts';
import { isFlowRun, isOrder, stepOfTry } from '../schedule/tries.ts';
import { type PlayedFlow, playFlow, type SeenOutcome } from './flow-interpreter.ts';
import { type FlowShape, sessionOfCall } from './nested-sessions.ts';
import type { Violation } from './violation.ts';

/** The parameters that edges, lists and callers fill. */
const FED = ['plan', 'left', 'right'];

/** The calls of one attempt, by their name in it. */
type Calls = Map<string, { readonly called: CalledEntry; ended?: EndedEntry; hasPosted?: boolean }>;

const REPLAYS_MAX = 2_000;

/** The failures that the calls of a drawn flow can have. */
export const OF_CALLS: ReadonlySet<string> = new Set([
  'function-failed',
  'timeout',
  'not-a-list',
  'too-many-rounds',
]);

interface CheckedFlows {
  readonly violations: readonly Violation[];
  /** By `invocation.attempt`. */
  readonly shapes: ReadonlyMap<string, FlowShape>;
}

export function checkFlows(history: SimHistory, scenario: Scenario): CheckedFlows {
  const shapes = new Map<string, FlowShape>();
  const steps = new Map(
    scenario.clients
      .flat()
      .flatMap((step) =>
        step.do === 'invoke' && (isFlowRun(step.invocation) || isOrder(step.invocation))
          ? [[step.invocation, step] as const]
          : [],
      ),
  );
  if (steps.size === 0) return { violations: [], shapes };
  const sentences: string[] = [];
  const attempts = new Map<string, { readonly step: InvokeStep; readonly calls: Calls }>();
  const answers = new Map<string, AnswerEntry>();
  const leftOut = new Set<string>();
  for (const entry of history) {
    if (entry.kind === 'answer') answers.set(`${entry.invocation}.${entry.attempts}`, entry);
    if (entry.kind === 'left-out') leftOut.add(`${entry.invocation}.${entry.attempt}`);
    if (entry.kind !== 'called' && entry.kind !== 'ended' && entry.kind !== 'fetched') continue;
    const place = parseCallAddress(entry.call);
    const step = place && steps.get(stepOfTry(place.invocation));
    if (place === undefined || step === undefined) continue;
    const [id, name] = [`${place.invocation}.${place.attempt}`, place.name ?? place.node];
    const calls: Calls = attempts.get(id)?.calls ?? new Map();
    attempts.set(id, { step, calls });
    const known = calls.get(name);
    if (entry.kind === 'fetched') {
      if (known !== undefined) known.hasPosted = entry.isPost === true;
    } else if (entry.kind === 'ended') {
      if (known !== undefined) known.ended = entry;
    } else if (known === undefined) calls.set(name, { called: entry });
    else sentences.push(`${id} called ${name} twice`);
  }
  for (const [id, { step, calls }] of attempts) {
    const dag = scenario.dags.find(({ name }) => name === step.dag);
    if (dag === undefined) continue;
    const replayed = likeliestReplay((choices) =>
      replay(scenario, { dag, step, calls, answer: answers.get(id) }, choices),
    );
    shapes.set(id, replayed.shape);
    if (!leftOut.has(id)) sentences.push(...replayed.faults.map((fault) => `${id} ${fault}`));
  }
  return { violations: sentences.map((sentence) => ({ kind: 'wrong-flow', sentence })), shapes };
}

interface SeenAttempt {
  readonly dag: ScenarioDag;
  readonly step: InvokeStep;
  readonly calls: Calls;
  readonly answer: AnswerEntry | undefined;
}

interface Replay {
  readonly faults: readonly string[];
  readonly shape: FlowShape;
  /** The number of options at each choice that it has made. */
  readonly counts: readonly number[];
}

/** Tries the ways in which sub-DAGs may have failed, and returns one with the fewest faults. */
function likeliestReplay(replayWith: (choices: readonly number[]) => Replay): Replay {
  const open: (readonly number[])[] = [[]];
  let best: Replay | undefined;
  for (const choices of open) {
    const tried = replayWith(choices);
    if (best === undefined || tried.faults.length < best.faults.length) best = tried;
    if (best.faults.length === 0 || open.length > REPLAYS_MAX) break;
    for (const [at, count] of tried.counts.entries()) {
      const before = Array.from({ length: at }, (_, index) => choices[index] ?? 0);
      for (let option = 1; at >= choices.length && option < count; option += 1)
        open.push([...before, option]);
    }
  }
  return must(best, 'there is a first replay');
}

/** The interpreter does not know the sentences of the platform's own failures. */
const textOf = (value: unknown): string | undefined =>
  JSON.stringify(value, function (this: { type?: unknown }, name: string, field: unknown) {
    if (name !== 'message') return field;
    if (this.type === 'not-a-list' || this.type === 'too-many-rounds') return '';
    return typeof field === 'string' ? field.split(' The node was not tried again')[0] : field;
  });

const decoded = (text: string | undefined): unknown =>
  text === undefined ? undefined : JSON.parse(text);

function replay(
  { functions, dags }: Scenario,
  { dag, step, calls, answer }: SeenAttempt,
  choices: readonly number[],
): Replay {
  const faults: string[] = [];
  const counts: number[] = [];
  const edges: DagEdge[] = [];
  const failed = new Set<string>();
  const unexplained = new Set(calls.keys());
  const functionOf = (name: string | undefined) => functions.find((fn) => fn.name === name);
  const expect = (subject: string, got: unknown, due: unknown): void => {
    if (textOf(got) !== textOf(due))
      faults.push(`${subject} ${textOf(got)}, and not ${textOf(due)}`);
  };
  const played = playFlow(dag, {
    argumentsOf: (node) =>
      Object.fromEntries(
        Array.from(step.arguments?.get(node) ?? [], ([name, argument]) => [
          name,
          'value' in argument ? argument.value : undefined,
        ]),
      ),
    requiredOf: (node) => functionOf(node.function)?.required ?? [],
    hasCalled: (name) => calls.has(name),
    hasPosted: (name) => calls.get(name)?.hasPosted === true,
    dagOf: (name) => dags.find((candidate) => candidate.name === name),
    isLabelled: (name) =>
      dags.some(
        (candidate) =>
          candidate.name === name &&
          candidate.nodes.some((node) => functionOf(node.function)?.needs),
      ),
    choose: (count) => (count < 2 ? 0 : (choices[counts.push(count) - 1] ?? 0)),
    expect,
    failed: (name) => failed.add(name),
    session: (name, after) => {
      const to = sessionOfCall(name, step);
      for (const from of after) if (from !== to) edges.push({ from, to });
      return to;
    },
    call: ({ name, path }, values) => {
      const { called, ended } = calls.get(name) ?? {};
      if (called === undefined) return undefined;
      unexplained.delete(name);
      for (const parameter of FED) {
        const got = called.values[functionOf(called.function)?.parameters.indexOf(parameter) ?? -1];
        expect(`gave ${name} as ${parameter}`, decoded(got), values[parameter]);
      }
      return ended && outcomeOf(path, ended);
    },
  });
  faults.push(...Array.from(unexplained, (name) => `called ${name}`));
  const wrong = answer && faultOfAnswer(answer, played);
  return {
    faults: wrong ? [...faults, wrong] : faults,
    shape: { dag: dag.name, edges, failed },
    counts,
  };
}

function outcomeOf(node: string, { outcome }: EndedEntry): SeenOutcome | undefined {
  if (outcome.status === 'cut-off') return undefined;
  if (outcome.status === 'returned')
    return { result: outcome.value === undefined ? undefined : JSON.parse(outcome.value) };
  const { type, detail, error } = outcome.failure;
  const { name = type, message = detail, code } = error ?? {};
  return { error: { name, message, code, type, node } };
}

function faultOfAnswer(
  { failure, results }: AnswerEntry,
  { isComplete, unhandled, results: due }: PlayedFlow,
): string | undefined {
  if (failure !== undefined) {
    return OF_CALLS.has(failure) && !unhandled.some(({ type }) => type === failure)
      ? `failed with ${failure}, but has no such unhandled failure`
      : undefined;
  }
  if (!isComplete) return 'succeeded before all its nodes had ended';
  if (unhandled.length > 0) return `succeeded, but nothing handled ${unhandled[0]?.node}`;
  const wanted = Array.from(due, ([node, result]) => [node, result]);
  const given = results.map(([node, text]) => [node, decoded(text)]);
  const [got, right] = [textOf(given), textOf(wanted)];
  return got === right ? undefined : `answered ${got}, and not ${right}`;
}
