/**
 * Plays a workload with the real scheduler and pool policy, and checks what holds under every load.
 */
import type { InvocationId, WorkerId } from '@stormglass/core';
import { type Cancel, HashRing, INVOCATION_TIMEOUT_MS_DEFAULT } from '@stormglass/runtime';
import { runSchedule } from '../../run/run-schedule.ts';
import type { SimulationHandle } from '../../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO } from '../../schedule/scenario.ts';
import { drawOne } from '../../world/draws.ts';
import { seededRandom } from '../../world/seeded-random.ts';
import { EffectWatch } from './effect-watch.ts';
import { IdleWatch } from './idle-watch.ts';
import { type Intervention, isShort, type PoolWorkload } from './pool-workload.ts';
import { type PoolChange, SimSupervisor } from './sim-supervisor.ts';

export interface PoolRun {
  /** One sentence for each broken rule. */
  readonly broken: readonly string[];
  readonly changes: readonly PoolChange[];
  readonly answers: ReadonlyMap<InvocationId, Answer>;
  /** See {@link EffectWatch.late}. */
  readonly lateEffects: number;
}

interface Answer {
  readonly durationMs: number;
  readonly attempts: number;
  readonly failure: string | undefined;
}

/**
 * After this long without an answer the cluster is at rest: every call has passed its deadline, and the
 * pool has forgotten its need and released its workers one by one.
 */
const REST_MS = INVOCATION_TIMEOUT_MS_DEFAULT + 1_000;
/**
 * The violations that computing for long, a cancel or an overload brings about. Each begins with the call's
 * id.
 */
const OF_PROGRESS = new Set(['timeout', 'hang', 'needless-failure']);
const LOOK_MS = 250;
const ring = new HashRing(FAULT_FREE_SCENARIO.storages);

export async function runPool(seed: string, workload: PoolWorkload): Promise<PoolRun> {
  const { settings, scenario, interventions } = workload;
  const random = seededRandom(`${seed}/pool`);
  const supervisor = new SimSupervisor(settings, random.fork('starts'));
  const answers = new Map<InvocationId, Answer>();
  /** The configured workers, with those that the person added and without those that the person drained. */
  const wanted = new Set<WorkerId>(settings.workers.map(({ id }) => id));
  const broken: string[] = [];
  const effects = new EffectWatch();
  const idle = new IdleWatch(settings.workersMax);
  let nowMs = 0;

  function intervene(intervention: Intervention, { cluster }: SimulationHandle): void {
    const up = supervisor.workers().filter(({ status }) => status === 'up');
    if (intervention.kind === 'cancel') cluster.client.cancel(intervention.invocation);
    else if (intervention.kind === 'add') wanted.add(supervisor.add().id);
    else if (up.length > 0) {
      const { id } = drawOne(random, up).declared;
      if (intervention.kind === 'kill') supervisor.kill(id);
      else wanted.delete(supervisor.drain(id).id);
    }
  }

  function checkRest(): void {
    const atRest = supervisor.workers().map(({ declared }) => declared.id);
    // If the person has drained all workers, the pool may keep one for the next call.
    if (wanted.size === 0 && atRest.length <= 1) return;
    const [found, expected] = [atRest.join(), [...wanted].join()];
    if (found !== expected) broken.push(`At rest there are ${found}, not ${expected}`);
  }

  const { violations } = await runSchedule(
    { seed, scenario },
    {
      ring,
      isStrict: false,
      keepsEvents: false,
      steering: {
        ...supervisor.steering,
        hostOf: (lifetime, scripted) =>
          idle.hostOf(lifetime, supervisor.steering.hostOf(lifetime, scripted)),
      },
      onDelivery: (_to, message) => {
        supervisor.onDelivery(message);
        effects.onDelivery(message);
        idle.onDelivery(message, nowMs);
        if (message.type !== 'invoked') return;
        const { invocation, durationUs, attempts, failure } = message;
        answers.set(invocation, {
          durationMs: durationUs / 1_000,
          attempts,
          failure: failure && `${failure.type}: ${failure.detail}`,
        });
      },
      steer: async (handle) => {
        const { wait, queue } = handle;
        supervisor.attach(handle);
        let stopLooking: Cancel | undefined;
        const look = (): void => {
          nowMs = queue.nowUs / 1_000;
          idle.look(supervisor.workers(), nowMs);
          stopLooking = queue.after(LOOK_MS * 1_000, look);
        };
        look();
        await Promise.all(
          interventions.map((intervention) =>
            wait(intervention.atMs).then(() => intervene(intervention, handle)),
          ),
        );
        let answered: number;
        do {
          answered = answers.size;
          await wait(REST_MS);
        } while (answers.size > answered);
        stopLooking?.();
        checkRest();
      },
    },
  );
  // The judges see to one answer and one effect for each call. Only short calls must be quick and succeed.
  for (const { kind, sentence } of violations) {
    if (!OF_PROGRESS.has(kind) || isShort(sentence)) broken.push(sentence);
  }
  broken.push(...effects.broken);
  for (const invocation of idle.waiting)
    broken.push(`${invocation} waited beside an idle worker while the pool had room`);
  for (const [invocation, { failure }] of answers) {
    if (isShort(invocation) && failure !== undefined) broken.push(`${invocation} got ${failure}`);
  }
  for (const { kind, atMs, worker, size } of supervisor.changes) {
    if (kind === 'add' && size > settings.workersMax) {
      broken.push(
        `At ${atMs} ms the pool grew to ${size} of at most ${settings.workersMax} workers`,
      );
    } else if (kind === 'release' && worker.isExtra !== true) {
      broken.push(`At ${atMs} ms the policy released ${worker.id}, which it had not added`);
    }
  }
  return { broken, changes: supervisor.changes, answers, lateEffects: effects.late };
}
