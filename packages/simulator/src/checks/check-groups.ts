/**
 * The promise of groups: a call gets the result or the failure that it would get alone, and no attempt calls
 * a node twice.
 */
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { GROUP_DAG, groupFunctions } from '../workload/group-functions.ts';
import type { Meet } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkGroups(
  history: SimHistory,
  { clients }: Scenario,
  meet: Meet,
): readonly Violation[] {
  const texts = new Map<string, string>();
  for (const step of clients.flat()) {
    if (step.do !== 'invoke' || step.dag !== GROUP_DAG.name) continue;
    const text = step.arguments?.get('x')?.get('text');
    if (text !== undefined && 'value' in text) texts.set(step.invocation, String(text.value));
  }
  if (texts.size === 0) return [];
  const isIn = (kind: 'group-start' | 'group-results', invocation: string): boolean =>
    history.some((one) => one.kind === kind && one.members.includes(invocation));
  const wrong = history.flatMap((entry) => {
    const text = entry.kind === 'answer' ? texts.get(stepOfTry(entry.invocation)) : undefined;
    if (entry.kind !== 'answer' || text === undefined) return [];
    const { invocation, failure, results, attempts } = entry;
    const hasThrown = failure === 'function-failed';
    // A fault of the platform may fail any call.
    if (failure !== undefined && !hasThrown) return [];
    const isFirst = attempts === 1;
    meet('a member of a group gets its own result', isFirst && isIn('group-results', invocation));
    meet(
      'a member of a group fails alone',
      isFirst && hasThrown && isIn('group-start', invocation),
    );
    const got = hasThrown ? 'a failure' : results[0]?.[1];
    const due = text.endsWith('!') ? 'a failure' : JSON.stringify(`${text}xy`);
    return got === due ? [] : `${invocation} got ${got} in place of ${due}`;
  });
  return [...wrong, ...repeatedCalls(history)].map((sentence) => ({ kind: 'group', sentence }));
}

function repeatedCalls(history: SimHistory): readonly string[] {
  const calls = history
    .filter((entry) => entry.kind === 'called')
    .filter((entry) => groupFunctions.some(({ name }) => name === entry.function))
    .map(({ call }) => call);
  return calls.filter((call, at) => calls.indexOf(call) < at).map((call) => `${call} ran twice`);
}
