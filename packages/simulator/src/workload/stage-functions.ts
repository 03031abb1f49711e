/**
 * The functions of runs with waits.
 */
import { isRecord } from '@stormglass/control';
import { must, parseCallAddress, segmentOfId } from '@stormglass/core';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import {
  DOOMED_STAGE_FUNCTION,
  PEEK_FUNCTION,
  STAGE_FUNCTION,
  stageKeysOf,
  type StageMark,
  trailKeyOf,
} from '../schedule/waiting-step.ts';
import { pay } from '../world/payments.ts';
import { callId, get, merge, nowUs, put, update, work } from '../world/script.ts';

const timeOf = (result: unknown): number | null =>
  isRecord(result) ? Number(result['atUs']) : null;

const stage: ScenarioFunction = {
  name: STAGE_FUNCTION,
  isOfServices: true,
  parameters: [
    'name',
    'workMs',
    'failsAt',
    'previous',
    'value',
    'items',
    'padding',
    'pays',
    'home',
  ],
  *script(name, workMs, failsAt, previous, value, items, padding, pays) {
    const { invocation, node } = must(parseCallAddress(yield* callId()), 'A call has an address');
    const atUs = yield* nowUs();
    const [count, markKey] = stageKeysOf(String(name), node);
    const trail = yield* get(trailKeyOf(String(name)));
    const mark: StageMark = {
      atUs,
      segment: segmentOfId(invocation).segment,
      saw: Array.isArray(trail) ? trail.map(String) : [],
      previous: timeOf(previous),
      items: Array.isArray(items) ? items.map((item) => timeOf(item) ?? 0) : undefined,
      value: typeof value === 'number' ? value : null,
    };
    yield* put(markKey, mark);
    yield* work(Number(workMs));
    if (pays === true)
      yield* pay(yield* update(`~/tickets/${node}`, (last = 0) => Number(last) + 1));
    yield* merge(count, { kind: 'counter', add: 1 });
    yield* merge(trailKeyOf(String(name)), { kind: 'set', elements: [JSON.stringify(node)] });
    if (node === failsAt) throw new Error('Planned.');
    return {
      atUs,
      padding: ' '.repeat(Number(padding)),
      round: Number(/\[(?<round>\d+)\]/u.exec(node)?.groups?.['round'] ?? 0),
    };
  },
};

/** Leaves the empty trail in a cache, where a later segment may find it. */
const peek: ScenarioFunction = {
  name: PEEK_FUNCTION,
  parameters: ['name', 'home'],
  *script(name) {
    yield* get(trailKeyOf(String(name)));
  },
};

export const stageFunctions = [stage, { ...stage, name: DOOMED_STAGE_FUNCTION }, peek];
