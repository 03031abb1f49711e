/**
 * Compares every attempt of a drawn flow with the interpreter: its calls, their arguments, and its answer.
 */
import { parseCallAddress } from '@stormglass/core';
import type { AnswerEntry, CalledEntry, EndedEntry, SimHistory } from '../history/history.ts';
import type { InvokeStep, Scenario, ScenarioDag } from '../schedule/scenario.ts';
import { isFlowRun, stepOfTry } from '../schedule/tries.ts';
import { type PlayedFlow, playFlow, type SeenOutcome } from './flow-interpreter.ts';
import type { Violation } from './violation.ts';

/** The parameters that edges lead into. */
const FED = ['left', 'right'];

/** The calls of one attempt, by their name in it. */
type Calls = Map<string, { readonly called: CalledEntry; ended?: EndedEntry }>;

export function checkFlows(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const steps = new Map(
    scenario.clients
      .flat()
      .flatMap((step) =>
        step.do === 'invoke' && isFlowRun(step.invocation)
          ? [[step.invocation, step] as const]
          : [],
      ),
  );
  if (steps.size === 0) return [];
  const sentences: string[] = [];
  const attempts = new Map<string, { readonly step: InvokeStep; readonly calls: Calls }>();
  const answers = new Map<string, AnswerEntry>();
  const leftOut = new Set<string>();
  for (const entry of history) {
    if (entry.kind === 'answer') answers.set(`${entry.invocation}.${entry.attempts}`, entry);
    if (entry.kind === 'left-out') leftOut.add(`${entry.invocation}.${entry.attempt}`);
    if (entry.kind !== 'called' && entry.kind !== 'ended') continue;
    const place = parseCallAddress(entry.call);
    const step = place && steps.get(stepOfTry(place.invocation));
    if (place === undefined || step === undefined) continue;
    const [id, name] = [`${place.invocation}.${place.attempt}`, place.name ?? place.node];
    const calls: Calls = attempts.get(id)?.calls ?? new Map();
    attempts.set(id, { step, calls });
    const known = calls.get(name);
    if (entry.kind === 'ended') {
      if (known !== undefined) known.ended = entry;
    } else if (known === undefined) calls.set(name, { called: entry });
    else sentences.push(`${id} called ${name} twice`);
  }
  for (const [id, { step, calls }] of attempts) {
    const dag = scenario.dags.find(({ name }) => name === step.dag);
    if (dag === undefined || leftOut.has(id)) continue;
    const { played, faults } = replay(scenario, dag, step, calls);
    const answer = answers.get(id);
    const wrong = answer && faultOfAnswer(answer, played);
    sentences.push(...[...faults, ...(wrong ? [wrong] : [])].map((fault) => `${id} ${fault}`));
  }
  return sentences.map((sentence) => ({ kind: 'wrong-flow', sentence }));
}

function replay(
  { functions }: Scenario,
  dag: ScenarioDag,
  step: InvokeStep,
  calls: Calls,
): { readonly played: PlayedFlow; readonly faults: readonly string[] } {
  const faults: string[] = [];
  const unexplained = new Set(calls.keys());
  const functionOf = (name: string | undefined) => functions.find((one) => one.name === name);
  const played = playFlow(dag, {
    argumentsOf: (node) =>
      Object.fromEntries(
        Array.from(step.arguments?.get(node) ?? [], ([name, one]) => [
          name,
          'value' in one ? one.value : undefined,
        ]),
      ),
    requiredOf: (node) => functionOf(node.function)?.required ?? [],
    call: (node, retry, values) => {
      const name = retry === 0 ? node : `${node}~${retry}`;
      const { called, ended } = calls.get(name) ?? {};
      if (called === undefined) return undefined;
      unexplained.delete(name);
      for (const parameter of FED) {
        const got = called.values[functionOf(called.function)?.parameters.indexOf(parameter) ?? -1];
        const due = JSON.stringify(values[parameter]);
        if (got !== due) faults.push(`gave ${name} ${got} as ${parameter}, and not ${due}`);
      }
      return ended && outcomeOf(node, ended);
    },
  });
  return { played, faults: [...faults, ...Array.from(unexplained, (name) => `called ${name}`)] };
}

function outcomeOf(node: string, { outcome }: EndedEntry): SeenOutcome | undefined {
  if (outcome.status === 'cut-off') return undefined;
  if (outcome.status === 'returned')
    return { result: outcome.value === undefined ? undefined : JSON.parse(outcome.value) };
  const { type, detail, error } = outcome.failure;
  return { error: { name: error?.name ?? type, message: error?.message ?? detail, type, node } };
}

function faultOfAnswer(
  { failure, results }: AnswerEntry,
  { isComplete, unhandled, results: due }: PlayedFlow,
): string | undefined {
  if (failure !== undefined) {
    const isOfCall = failure === 'function-failed' || failure === 'timeout';
    return isOfCall && !unhandled.some(({ type }) => type === failure)
      ? `failed with ${failure}, but has no such unhandled failure`
      : undefined;
  }
  if (!isComplete) return 'succeeded before all its nodes had ended';
  if (unhandled.length > 0) return `succeeded, but nothing handled ${unhandled[0]?.node}`;
  const wanted = Array.from(due, ([node, result]) => [node, JSON.stringify(result)]);
  const [got, right] = [JSON.stringify(results), JSON.stringify(wanted)];
  return got === right ? undefined : `answered ${got}, and not ${right}`;
}
