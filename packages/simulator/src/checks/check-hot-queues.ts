/**
 * Judges the runs that queue at hot keys by what clients and services have seen of them, against the keys'
 * lists at rest (docs/internals/commits.md#hot-keys).
 */
import { type InvocationId, type Key, valueOf } from '@stormglass/core';
import type { HistoryEntry, SimHistory } from '../history/history.ts';
import type { InvokeStep, Scenario } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { appendLabel, HAS_READ } from '../workload/with-hot-queues.ts';
import { outcomesOf } from './outcomes.ts';
import type { Meet } from './promises.ts';
import type { Violation } from './violation.ts';

/** An answer, a failure or a request, with the label that its run had found last in each key. */
interface Output {
  readonly invocation: InvocationId;
  readonly what: string;
  readonly labels: readonly string[];
}

function argumentOf(step: InvokeStep, name: string): unknown {
  const argument = step.arguments?.get(appendLabel.name)?.get(name);
  return argument !== undefined && 'value' in argument ? argument.value : undefined;
}

const textsOf = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.map(String) : [];

const stepOfLabel = (label: string): InvocationId => stepOfTry(label.replace(/\.\d+$/u, ''));

function outputsIn(entry: HistoryEntry): readonly Output[] {
  const outputOf = (what: string, invocation?: InvocationId, text?: string): readonly Output[] => {
    const labels = text?.split(HAS_READ)[1]?.split(';')[0]?.split(',');
    return invocation === undefined || labels === undefined ? [] : [{ invocation, what, labels }];
  };
  if (entry.kind === 'answer') return outputOf('answer', entry.invocation, entry.results[0]?.[1]);
  if (entry.kind === 'waited') return outputOf('failure', entry.invocation, entry.failure?.detail);
  return entry.kind === 'outbound' ? outputOf('request', entry.invocation, entry.url) : [];
}

function listAtRest(history: SimHistory, key: Key): readonly string[] {
  const held = history.findLast(
    (entry) => entry.kind === 'held' && entry.place === 'storage' && entry.key === key,
  );
  const value = held?.kind === 'held' && held.capsule !== 'absent' && valueOf(held.capsule);
  return value ? textsOf(JSON.parse(value)) : [];
}

export function checkHotQueues(
  history: SimHistory,
  scenario: Scenario,
  meet: Meet,
): readonly Violation[] {
  const steps = scenario.clients
    .flat()
    .filter((step): step is InvokeStep => step.do === 'invoke' && step.dag === appendLabel.name);
  const [first] = steps;
  if (first === undefined) return [];
  const keys = textsOf(argumentOf(first, 'keys'));
  const lists = keys.map((key) => listAtRest(history, key));
  const outcomes = outcomesOf(history, scenario);
  const violations: Violation[] = [];
  for (const { invocation, what, labels } of history.flatMap(outputsIn)) {
    const lost = labels.find((label, at) => label !== '' && lists[at]?.includes(label) !== true);
    const sentence = `The ${what} of ${invocation} depends on the write of ${lost}, which is lost`;
    if (lost !== undefined) violations.push({ kind: 'left-early', sentence });
  }
  for (const step of steps) {
    const { invocation } = step;
    const outcome =
      argumentOf(step, 'ending') === 'only looks' ? 'failed' : outcomes.get(invocation);
    const counts = lists.map(
      (list) => list.filter((one) => stepOfLabel(one) === invocation).length,
    );
    const allowed = outcome === undefined ? [0, 1] : [Number(outcome === 'ok')];
    if (allowed.some((count) => counts.every((other) => other === count))) continue;
    const found = `is in ${keys.join(' and ')} ${counts.join(' and ')} times`;
    const sentence = `${invocation}, whose outcome is ${outcome ?? 'unknown'}, ${found}`;
    violations.push({ kind: 'not-once', sentence });
  }
  meetPromises(history, lists.flat(), meet);
  return violations;
}

function meetPromises(history: SimHistory, labels: readonly string[], meet: Meet): void {
  const early = history.filter((entry) => entry.kind === 'read').filter(({ isEarly }) => isEarly);
  const isKept = ({ invocation, attempt }: (typeof early)[number]): boolean =>
    labels.includes(`${invocation}.${attempt}`);
  const isRefused = history.some(
    (entry) => entry.kind === 'answer' && entry.failure === 'storage-full',
  );
  meet('a run commits on a value that it has read early', early.some(isKept));
  meet(
    'a run queues for predicted locks',
    early.some(({ attempt }) => attempt === 1),
  );
  meet('a refused save ends the runs that have read early', isRefused && !early.every(isKept));
}
