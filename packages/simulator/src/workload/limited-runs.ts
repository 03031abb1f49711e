/**
 * Draws runs that meet limits, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import { type ConsistencyLevel, must, parseCallAddress, type RunLimit } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  HANDLER_WORK_MS,
  hasNoCaller,
  LIMITED_FUNCTION,
  LIMITED_HANDLER,
  LIMITED_KEY,
  LIMITED_STARTER,
  type LimitedRun,
  type LimitedStep,
  type TurnMark,
  turnMarkKeyOf,
} from '../schedule/limited-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { callId, get, merge, nowUs, put, start, work } from '../world/script.ts';

const HOUR_MS = 3_600_000;

const takeTurn: ScenarioFunction = {
  name: LIMITED_FUNCTION,
  isOfServices: true,
  parameters: ['name', 'workMs', 'key', 'trail', 'fails', 'home'],
  // It only ever runs as a node. If this applied there, its second run would not end.
  limits: [{ runs: 1, perMs: HOUR_MS }],
  *script(name, workMs, _key, trail, fails) {
    const { node } = must(parseCallAddress(yield* callId()), 'A call has an address');
    const call = `${String(name)}/${node}`;
    const atUs = yield* nowUs();
    const saw = yield* get(String(trail));
    const mark: TurnMark = { atUs, saw: Array.isArray(saw) ? saw.map(String) : [] };
    yield* work(Number(workMs));
    yield* put(turnMarkKeyOf(call), mark);
    yield* merge(String(trail), { kind: 'set', elements: [JSON.stringify(call)] });
    if (fails === true && node === 'last') throw new Error('Planned.');
  },
};

const endTurn: ScenarioFunction = {
  name: LIMITED_HANDLER,
  isOfServices: true,
  parameters: ['arguments'],
  *script(args) {
    const { name } = isRecord(args) && isRecord(args['last']) ? args['last'] : {};
    const mark: TurnMark = { atUs: yield* nowUs(), saw: [] };
    yield* work(HANDLER_WORK_MS);
    yield* put(turnMarkKeyOf(`${String(name)}/handler`), mark);
  },
};

const startTurn: ScenarioFunction = {
  name: LIMITED_STARTER,
  isOfServices: true,
  parameters: ['dag', 'values'],
  *script(dag, values) {
    return yield* start(String(dag), isRecord(values) ? values : {});
  },
};

export const limitedFunctions = [takeTurn, endTurn, startTurn];

const MANNERS: readonly LimitedRun['manner'][] = [
  ...Array.from({ length: 7 }, () => 'accepted' as const),
  ...(['cancelled', 'cancelled', 'synchronous', 'synchronous', 'keyed', 'keyed'] as const),
  ...(['started', 'dry', 'beside', 'scheduled', 'triggered', 'told'] as const),
];
const LONG_WAIT_MS = 6_000;

/** In each list, all but the last are counted together. `home-w1` holds `w1`. */
const KEYS: readonly (readonly LimitedRun['key'][])[] = [
  ['ann', 'ann', 'ann', 'bob'],
  [7, 7, '7', '7', 8],
  [null, null, undefined, undefined, 'null'],
  [{ ref: 'home-w1' }, { ref: 'home-w1' }, 'home-w1', 'home-w1', 'w1'],
];

function drawLimits(random: Random, whileSuspended: boolean): readonly RunLimit[] {
  const slots = { key: LIMITED_KEY, concurrent: drawOne(random, [1, 1, 1, 2]), whileSuspended };
  const rate = { runs: drawOne(random, [1, 2, 2]), perMs: drawOne(random, [500, 1_500]) };
  const ofSlots = [[slots], [slots], [slots], [slots, { concurrent: 2 }], [slots, rate]];
  return drawOne(random, [...ofSlots, [rate], [{ ...rate, key: LIMITED_KEY }]]);
}

/** @param isCrowded the queue has small budgets, which runs that are resumed together exceed */
export function drawLimited(
  random: Random,
  name: string,
  level: ConsistencyLevel,
  isCrowded: boolean,
): LimitedStep {
  const isResumed = drawChance(random, isCrowded ? 0.4 : 0.1);
  // The longest outlasts a change of controller.
  const waitMs = isResumed ? HOUR_MS : drawOne(random, [undefined, 10, 100, 1_000, LONG_WAIT_MS]);
  const whileSuspended =
    waitMs !== undefined && !isResumed && drawChance(random, waitMs === 10 ? 0.1 : 0.7);
  // Runs that a limit holds crowd no line.
  const limits = isResumed && isCrowded ? [{ concurrent: 6 }] : drawLimits(random, whileSuspended);
  const [keys, mayFail] = [drawOne(random, KEYS), whileSuspended && drawChance(random, 0.5)];
  const runs = Array.from({ length: waitMs === LONG_WAIT_MS ? 3 : 6 }, (): LimitedRun => {
    const [key, manner] = [drawOne(random, keys), drawOne(random, MANNERS)];
    // `cloud.start` has only values, and so have these triggers.
    const isFit = !hasNoCaller({ manner }) || !isRecord(key);
    return {
      ...{ key, manner: isFit ? manner : 'accepted' },
      workMs: drawOne(random, [1, 20, 300]),
      afterMs: drawOne(random, [0, 0, 10, 200]),
      fails: mayFail && manner !== 'dry' && drawChance(random, 0.4),
    };
  });
  const last = drawOne(random, [
    undefined,
    undefined,
    undefined,
    'cancels all',
    'lifts the limits',
  ] as const);
  return {
    do: 'limited',
    name,
    level,
    limits,
    waitMs,
    runs,
    finally: isResumed ? 'resumes all' : last,
  };
}

const runsOf = (random: Random, manners: readonly LimitedRun['manner'][]): readonly LimitedRun[] =>
  manners.map((manner) => ({
    key: drawOne(random, ['ann', 'ann', 'ann', 'bob']),
    workMs: drawOne(random, [100, 300]),
    ...{ afterMs: 0, manner },
  }));

/** Limits with room for two, which get room for one while runs wait for them. */
export function drawTightened(random: Random, name: string, level: ConsistencyLevel): LimitedStep {
  const limit = drawOne(random, [{ concurrent: 2 }, { concurrent: 2 }, { runs: 2, perMs: 1_000 }]);
  const limits = [drawChance(random, 0.5) ? { ...limit, key: LIMITED_KEY } : limit];
  const first = drawOne(random, ['accepted', 'beside'] as const);
  const runs = runsOf(random, [first, ...Array.from({ length: 5 }, () => 'accepted' as const)]);
  return { do: 'limited', name, level, limits, runs, finally: 'tightens the limits' };
}

/** Callers at a rate whose period is longer than the least `Retry-After`. */
export function drawSlowRate(random: Random, name: string, level: ConsistencyLevel): LimitedStep {
  const limits = [{ runs: 1, perMs: 2_000, ...(drawChance(random, 0.5) && { key: LIMITED_KEY }) }];
  const runs = runsOf(random, ['synchronous', 'synchronous', 'accepted', 'synchronous']);
  return { do: 'limited', name, level, limits, runs };
}

/** A call that outlasts a change of controller, and runs that want its place before and after that. */
export function drawLongCall(random: Random, name: string, level: ConsistencyLevel): LimitedStep {
  const limits = [drawOne(random, [{ concurrent: 1 }, { key: LIMITED_KEY, concurrent: 1 }])];
  const call = { key: 'ann', workMs: 1_500, afterMs: 0, manner: 'beside' } as const;
  const others = runsOf(random, ['accepted', 'synchronous', 'accepted', 'synchronous']);
  const runs = [call, ...others.map((run) => ({ ...run, afterMs: drawOne(random, [0, 400]) }))];
  return { do: 'limited', name, level, limits, runs };
}
