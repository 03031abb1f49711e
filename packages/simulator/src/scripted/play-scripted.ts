/**
 * Plays a scripted schedule without schemas, history or final rest, quickly enough for a search on a phone.
 */
import type { RunName } from '@stormglass/contract/notation';
import type { Capsule, ConsistencyLevel, Key } from '@stormglass/core';
import {
  type EventSink,
  type InvocationAnswer,
  keysOfGet,
  type RegistrationPace,
} from '@stormglass/runtime';
import { SimCluster } from '../cluster/sim-cluster.ts';
import { replicaSteering } from '../cluster/steered-replicas.ts';
import { dagOf, definitionOf } from '../schedule/definitions.ts';
import { FIXED_DELAYS } from '../schedule/scenario.ts';
import { drive } from '../world/drive.ts';
import { EventQueue } from '../world/event-queue.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { SchedulePlayer, type Unsteered } from './schedule-player.ts';
import { scenarioOf } from './scripted-scenario.ts';
import type { ScriptedSchedule } from './scripted-schedule.ts';
import { ringOf } from './stage-steps.ts';
import { type Turn, TurnRecorder } from './turn-recorder.ts';

export interface ScriptedOptions {
  readonly level: ConsistencyLevel;
  readonly recordsTurns?: boolean;
  /** Leaves the order of the steps, and all delays, to the seed. */
  readonly unsteered?: Unsteered & { readonly seed: string };
}

export interface ScriptedPlay {
  readonly answers: ReadonlyMap<RunName, InvocationAnswer>;
  readonly stored: ReadonlyMap<Key, Capsule>;
  /** The key of each read that a cache sent to storage. */
  readonly fetchedKeys: readonly Key[];
  /** Empty unless `recordsTurns` is set. */
  readonly turns: readonly Turn[];
}

/** A registration brings a cache the updates that it missed, which would repair a story halfway. */
const PACE: RegistrationPace = { intervalMs: 600_000, leaseMs: 2_400_000 };
const TURNS_MAX = 200_000;
/** Long enough for the scheduler to load its empty registry. */
const START_MS = 10;
const NO_EVENTS: EventSink = { isListening: () => false, emit: () => undefined };

export async function playScripted(
  schedule: ScriptedSchedule,
  { level, recordsTurns = false, unsteered }: ScriptedOptions,
): Promise<ScriptedPlay> {
  const recorder = recordsTurns ? new TurnRecorder(schedule) : undefined;
  const player = new SchedulePlayer(schedule, {
    levelOf: () => level,
    isTraced: recordsTurns,
    onResult: recorder?.onResult,
    afterTurn: recorder?.afterTurn,
  });
  const scenario = {
    ...scenarioOf(schedule, player),
    ...(unsteered ? {} : FIXED_DELAYS),
    pace: PACE,
  };
  const queue = new EventQueue();
  const random = seededRandom(unsteered?.seed ?? '1');
  const cluster = new SimCluster({
    queue,
    random,
    scenario,
    ring: ringOf(schedule),
    log: { sinkOf: () => recorder?.sink ?? NO_EVENTS },
    steering: { place: player.place, ...replicaSteering(schedule.workers) },
    onDelivery: recorder?.onDelivery,
  });
  const play = async (): Promise<void> => {
    await queue.wait(START_MS);
    cluster.define(scenario.functions.map(definitionOf), scenario.dags.map(dagOf));
    await (unsteered
      ? player.playUnsteered(cluster, queue, random.fork('starts'), unsteered)
      : player.play(cluster, queue));
  };
  await drive(queue, play(), TURNS_MAX);
  return {
    answers: player.answers,
    stored: cluster.stored(),
    fetchedKeys: player.envelopes.flatMap(({ message, fromMachine }) =>
      message.type === 'storage.get' && schedule.workers.includes(fromMachine)
        ? keysOfGet(message)
        : [],
    ),
    turns: recorder?.turns ?? [],
  };
}
