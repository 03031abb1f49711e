/**
 * Gives a scenario the clients of the controller's services, and faults that are aimed at the
 * moments between two of their durable steps.
 */
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep, Scenario } from '../schedule/scenario.ts';
import type { AcceptStep, Copied } from '../schedule/service-steps.ts';
import { exitDagOf } from '../schedule/exit-step.ts';
import { limitedDagOf } from '../schedule/limited-step.ts';
import { orderDagOf } from '../schedule/order-step.ts';
import { redeliveryDagOf } from '../schedule/redelivery-step.ts';
import { planOf } from '../schedule/waiting-step.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { bankFunctions, drawBank } from './bank-runs.ts';
import { drawBudgets } from './draw-budgets.ts';
import { drawAimedFaults, drawHandOver } from './draw-machine-faults.ts';
import { drawEachChange, drawSignals, drawStarts, drawWatches, manyStarts } from './draw-notes.ts';
import { drawClockJump, drawServiceFaults } from './draw-server-faults.ts';
import { drawWaitingRun } from './draw-waiting-runs.ts';
import { drawExits, exitFunctions } from './exit-runs.ts';
import { leaveEffect } from './leave-effect.ts';
import {
  drawLimited,
  drawLongCall,
  drawSlowRate,
  drawTightened,
  limitedFunctions,
} from './limited-runs.ts';
import { copyThenWait, noteFunctions } from './note-functions.ts';
import { signalDags, signalFunctions } from './signal-functions.ts';
import { drawOrder, drawRedelivery, failingOrderFunctions } from './failing-orders.ts';
import { stageFunctions } from './stage-functions.ts';
import { billFunctions, drawBills } from './changing-lists.ts';
import { billDagOf, BILLED_ITEM } from '../schedule/bill-step.ts';
import { chatDagOf, chatRoundOf } from '../schedule/chat-step.ts';
import { chatFunctions, drawChat } from './chats.ts';
import { deployedDagOf } from '../schedule/deploy-step.ts';
import { deployFunctions, drawDeploy } from './deploys.ts';
import { shipDagOf } from '../schedule/ship-step.ts';
import { drawShipments, shipFunctions } from './shipments.ts';

const CALM_AFTER_MS = 20_000;

type Client = readonly ClientStep[];

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

const waitUntil = (durationMs: number): ClientStep => ({
  do: 'wait',
  durationMs,
  isFromStart: true,
});

/** The level is part of the seed, so that the levels of a sweep aim at different moments. */
export function withServices(seed: string, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const { machines } = scenario;
  const { validatesAll } = levelTraits[level];
  const random = seededRandom(`${seed}/${level}/services`);
  const burstsAtMs = drawBursts(random.fork('moments'), scenario);
  const part = (name: string, share: number, draw: (own: Random) => readonly Client[]) =>
    drawChance(random.fork(`has ${name}`), share) ? draw(random.fork(name)) : [];
  const jump = machines ? undefined : drawClockJump(random.fork('clock'), burstsAtMs);
  // The rules of these count in true time.
  const timed = (): readonly Client[] => [
    ...part('waits', machines ? 0.6 : 0.8, (own) => drawWaitingRuns(own, level, burstsAtMs)),
    ...part('starts', 0.5, (own) => drawStarts(own, level, burstsAtMs.map(waitUntil))),
    ...part('signals', 0.3, (own) => drawSignals(own, level, burstsAtMs.map(waitUntil))),
    ...part('many starts', machines ? 0 : 0.03, () => [
      [waitUntil(burstsAtMs[0] ?? 0), manyStarts(level)],
    ]),
    ...part('failing orders', 0.3, (own) =>
      burstsAtMs.map((atMs, burst) => [
        waitUntil(Math.max(0, atMs - drawOne(own, [0, 300, 900]))),
        drawOrder(own, `failing${burst}`, level),
      ]),
    ),
    ...part('exits', 0.4, (own) =>
      burstsAtMs
        .slice(0, 2)
        .map((atMs, burst) => [
          waitUntil(Math.max(0, atMs - drawOne(own, [0, 30, 150]))),
          drawExits(own, `exits${burst}`, level),
          waitUntil(atMs + 1_000),
        ]),
    ),
    // Only where no fault is near may no stream break.
    ...part('calm exits', machines ? 0 : 0.15, (own) => [
      [waitUntil((burstsAtMs.at(-1) ?? 0) + CALM_AFTER_MS), drawExits(own, 'calm', level)],
    ]),
    ...part('changing lists', 0.25, (own) =>
      burstsAtMs
        .slice(0, 2)
        .map((atMs, burst) => [
          waitUntil(Math.max(0, atMs - drawOne(own, [0, 100, 400]))),
          drawBills(own, `bills${burst}`, level),
        ]),
    ),
    ...part('watches', 0.6, (own) => drawWatches(own, level, burstsAtMs.map(waitUntil))),
    ...part('shipments', 0.25, (own) =>
      burstsAtMs
        .slice(0, 2)
        .map((atMs, burst) => [
          waitUntil(Math.max(0, atMs - drawOne(own, [0, 100, 300]))),
          drawShipments(own, `shipments${burst}`, level),
          waitUntil(atMs + 1_000),
        ]),
    ),
    ...part('each change', 0.25, (own) => drawEachChange(own, level, burstsAtMs.map(waitUntil))),
    ...part('tightened limits', 0.1, (own) => [
      [waitUntil(drawOne(own, burstsAtMs)), drawTightened(own, 'tightened', level)],
    ]),
    ...part('slow rate', 0.1, (own) => [
      [waitUntil(drawOne(own, burstsAtMs)), drawSlowRate(own, 'slowed', level)],
    ]),
    ...part('chats', 0.25, (own) => {
      const before = Math.max(0, drawOne(own, burstsAtMs) - drawOne(own, [0, 100, 300]));
      return [[waitUntil(before), drawChat(own, 'chat', level)]];
    }),
    ...part('deploys', 0.2, (own) => {
      const atMs = drawOne(own, burstsAtMs);
      const before = waitUntil(Math.max(0, atMs - drawOne(own, [100, 300, 900])));
      return [[before, drawDeploy(own, 'deployed', level), waitUntil(atMs + 1_000)]];
    }),
    ...part('banks', validatesAll ? 0.6 : 0, (own) =>
      burstsAtMs
        .slice(0, 2)
        .map((atMs, burst) => [
          waitUntil(Math.max(0, atMs - drawOne(own, [0, 30, 150]))),
          drawBank(own, `bank${burst}`),
        ]),
    ),
    ...part('calm bank', validatesAll && !machines ? 0.2 : 0, (own) => [
      [waitUntil((burstsAtMs.at(-1) ?? 0) + CALM_AFTER_MS), drawBank(own, 'calm-bank')],
    ]),
    ...part('redeliveries', 0.25, (own) =>
      burstsAtMs.map((atMs, burst) => [
        waitUntil(Math.max(0, atMs - drawOne(own, [0, 50, 400]))),
        drawRedelivery(own, `event${burst}`, level),
      ]),
    ),
  ];
  const budgets = drawBudgets(random.fork('budgets'));
  const isCrowded = budgets?.queue !== undefined;
  const limited = part('limits', jump ? 0 : isCrowded ? 0.6 : 0.3, (own) =>
    burstsAtMs.slice(0, 2).map((atMs, burst) => [
      waitUntil(Math.max(0, atMs - drawOne(own, [0, 300, 900]))),
      drawLimited(own, `limited${burst}`, level, isCrowded),
      // No fault begins after the last client has ended.
      waitUntil(atMs + 1_000),
    ]),
  );
  const stopsAtMs = drawOne(random.fork('hand-over time'), burstsAtMs);
  const outlasting = part('hand-over', machines ? 0.2 : 0, (own) => [
    [waitUntil(stopsAtMs), drawLongCall(own, 'outlasting', level)],
  ]);
  const clients = [
    ...limited,
    // Limited runs are accepted ones too, and take their time in a sweep.
    ...part('accepted', limited.length > 0 ? 0 : 0.6, (own) =>
      drawAccepted(own, level, burstsAtMs),
    ),
    ...part('schedules', jump ? 1 : 0.4, (own) => drawSchedules(own, level, burstsAtMs)),
    ...part('changes', machines ? 0.5 : 0.15, (own) => drawChanges(own, burstsAtMs)),
    ...part('batches', machines ? 0.4 : 0.2, (own) => drawBatches(own, burstsAtMs)),
    ...(jump ? [[waitUntil(jump.atMs + (jump.byMs < 0 ? 6_500 : 1))]] : timed()),
    ...outlasting,
  ];
  const served = withNeedsOf({ ...scenario, budgets, clients: [...scenario.clients, ...clients] });
  if (machines === undefined) {
    const aimed = drawServiceFaults(random.fork('faults'), scenario, burstsAtMs);
    return {
      ...served,
      faults: [...scenario.faults, ...aimed, ...(jump ? [jump] : [])],
      hasServices: true,
    };
  }
  const targets = { ...machines, workers: scenario.workers.length, burstsAtMs };
  const faults = [
    ...machines.faults,
    ...drawAimedFaults(random.fork('faults'), targets),
    ...outlasting.map(() => drawHandOver(random.fork('stop'), targets, stopsAtMs)),
  ];
  // Every event then has to be made and packed.
  const hasJointLog = drawChance(random.fork('joint log'), 0.2);
  return { ...served, machines: { ...machines, faults, hasServices: true, hasJointLog } };
}

/** Adds the functions and DAGs of the scenario's service steps. */
export function withNeedsOf(scenario: Scenario): Scenario {
  const steps = scenario.clients.flat();
  const waiting = steps.filter((step) => step.do === 'run-with-waits');
  const orders = steps.filter((step) => step.do === 'order');
  const redeliveries = steps.filter((step) => step.do === 'redelivery');
  const limited = steps.filter((step) => step.do === 'limited');
  const bills = steps.filter((step) => step.do === 'bill');
  const exits = steps.filter((step) => step.do === 'exits');
  const shipments = steps.filter((step) => step.do === 'ship');
  const deploys = steps.filter((step) => step.do === 'deploy');
  const chats = steps.filter((step) => step.do === 'chat');
  const banking = steps.some((step) => step.do === 'bank') ? bankFunctions : [];
  const hasNotes = steps.some((step) => step.do === 'start' || step.do === 'watch');
  const hasSignals = steps.some((step) => step.do === 'signal');
  const suspends = steps.some((step) => step.do === 'watch' && step.manner === 'suspends');
  return {
    ...scenario,
    functions: [
      ...scenario.functions,
      leaveEffect,
      ...(hasSignals ? signalFunctions : []),
      ...(hasNotes ? noteFunctions : []),
      ...(waiting.length > 0 ? stageFunctions : []),
      ...(orders.length + redeliveries.length > 0 ? failingOrderFunctions : []),
      ...(limited.length > 0 ? limitedFunctions : []),
      ...(bills.length > 0 ? billFunctions : []),
      ...(exits.length > 0 ? exitFunctions : []),
      ...(shipments.length > 0 ? shipFunctions : []),
      ...(deploys.length > 0 ? deployFunctions : []),
      ...(chats.length > 0 ? chatFunctions : []),
      ...banking,
    ],
    dags: [
      ...scenario.dags,
      ...waiting.flatMap((step) => planOf(step).dags),
      ...(hasSignals ? signalDags : []),
      ...orders.map(orderDagOf),
      ...redeliveries.map(redeliveryDagOf),
      ...limited.map(limitedDagOf),
      ...exits.map(exitDagOf),
      ...shipments.map(shipDagOf),
      ...deploys.map((step) => deployedDagOf(step, 1)),
      ...chats.flatMap((step) => [chatRoundOf(step, false), chatDagOf(step)]),
      ...(bills.some(({ isGiven }) => isGiven === true) ? [BILLED_ITEM] : []),
      ...bills.flatMap((step) => [billDagOf(step, false), billDagOf(step, true)]),
      ...banking.map(({ name }) => ({ name, nodes: [{ id: name, function: name }], edges: [] })),
      ...(suspends ? [copyThenWait] : []),
    ],
  };
}

/** The clients act just before the planned faults, so that those meet their work. */
function drawBursts(random: Random, { machines }: Scenario): readonly number[] {
  const planned = machines && [0, ...machines.faults.map(({ atMs }) => atMs)];
  return times(3, (burst) =>
    planned === undefined
      ? 150 + burst * drawOne(random, [100, 700])
      : Math.max(0, drawOne(random, planned) - drawOne(random, [0, 0, 5, 50])),
  ).toSorted((a, b) => a - b);
}

function drawAccepted(
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] {
  const accept = (name: string): AcceptStep => {
    const hasKey = drawChance(random, 0.6);
    const sometimes = (choices: readonly number[]): number | undefined =>
      hasKey && drawChance(random, 0.3) ? drawOne(random, choices) : undefined;
    return {
      do: 'accept',
      name,
      level,
      // The longest outlasts a change of controller.
      workMs: drawOne(random, [1, 1, 20, 300, 300, 6_000]),
      hasKey,
      againAfterMs: sometimes([0, 30, 1_000]),
      twinBeforeMs: sometimes([0, 2, 100]),
    };
  };
  return times(2, (client) =>
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      ...times(drawInteger(random, { min: 1, max: 2 }), (index) =>
        accept(`accepted${client}-${burst}-${index}`),
      ),
    ]),
  );
}

const drawWaitingRuns = (
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] =>
  burstsAtMs.map((atMs, burst) => [
    waitUntil(Math.max(0, atMs - drawOne(random, [0, 0, 300]))),
    drawWaitingRun(random, { name: `waiting${burst}`, level }, burst === 0),
  ]);

/** A schedule that is put again has to continue from where it was. */
function drawSchedules(
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] {
  const common = { do: 'schedule', level, workMs: drawOne(random, [1, 20, 200]) } as const;
  const isSlow = drawChance(random, 0.35);
  const due = { everyMs: isSlow ? 1_000 : drawOne(random, [1_000, 2_000, 3_000]) };
  const fails = drawChance(random, 0.15);
  const every = { ...common, name: 'every', due, fails, ...(isSlow && { workMs: 2_500 }) };
  const again = drawChance(random, 0.3) ? [waitUntil(drawOne(random, burstsAtMs)), every] : [];
  const once = { ...common, name: 'once', due: { onceInMs: drawOne(random, [0, 10, 2_000]) } };
  return [
    [every, ...again, ...(isSlow ? [waitUntil(5_000)] : [])],
    [waitUntil(drawOne(random, burstsAtMs)), once],
  ];
}

function drawChanges(random: Random, burstsAtMs: readonly number[]): readonly Client[] {
  const subjects: readonly Copied[] = ['trigger', drawOne(random, ['API key', 'function'])];
  return subjects.map((subject, client) =>
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      ...times(2, (index): ClientStep => {
        const version = index > 0 && drawChance(random, 0.4) ? null : 2 * burst + index + 1;
        return { do: 'change', subject, name: `changed${client}`, version };
      }),
    ]),
  );
}

function drawBatches(random: Random, burstsAtMs: readonly number[]): readonly Client[] {
  const endsWith = drawOne(random, ['dag', 'triggers', 'history'] as const);
  return [
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      { do: 'batch', name: 'batch', version: burst + 1, endsWith },
    ]),
  ];
}
