// The size of the pool under changing load, with the real policy.
import { expect, test } from 'vitest';
import { RoleStage } from '../../testkit/role-stage.ts';
import { Fleet } from './fleet.ts';
import { WorkerPool } from './worker-pool.ts';

const USUAL = 2;
const START_MS = 500;
const STEP_MS = 50;

/** Simulates workers and calls that compute. Each worker runs one call, and the remaining calls wait. */
class Load {
  readonly stage = new RoleStage();
  readonly fleet = new Fleet();
  readonly drained: string[] = [];
  readonly #pool: WorkerPool;
  #missing = 0;
  #waiting: { readonly name: string; leftMs: number }[] = [];
  readonly #running = new Map<string, { readonly name: string; leftMs: number; sinceMs: number }>();
  #nowMs = 0;
  #last = 0;

  constructor(workersMax: number) {
    for (let count = 0; count < USUAL; count += 1) this.#join(false);
    this.#pool = new WorkerPool({
      ports: this.stage.ports,
      fleet: this.fleet,
      waiting: () => ({ waiting: this.#waiting.length, waitingShort: 0, waitingPaced: 0 }),
      control: {
        workersMax,
        cores: 2,
        add: (over) => {
          this.stage.ports.timers.after(START_MS, () => {
            this.#join(true);
            over();
          });
        },
        drain: (worker) => {
          this.drained.push(worker);
          this.fleet.leave(worker);
        },
        missing: () => this.#missing,
      },
    });
  }

  get workers(): readonly string[] {
    return this.fleet.workers().map(({ id }) => id);
  }

  get free(): number {
    return this.fleet.freeWorkers().length;
  }

  addByHand(): void {
    this.#join(false);
  }

  /** The worker is replaced as soon as a process is ready. Its calls wait again. */
  kill(worker: string): void {
    this.fleet.leave(worker);
    this.#missing += 1;
    const lost = this.#running.get(worker);
    this.#running.delete(worker);
    if (lost !== undefined) this.call(lost.name, lost.leftMs);
    this.stage.ports.timers.after(START_MS, () => {
      this.#missing -= 1;
      this.fleet.join(worker, [`${worker}/e1`], false);
      // Waiting short calls finish immediately.
      this.#waiting = this.#waiting.filter(({ leftMs }) => leftMs > STEP_MS);
    });
  }

  call(name: string, computesMs: number): void {
    this.#waiting.push({ name, leftMs: computesMs });
  }

  run(forMs: number): void {
    for (let ranMs = 0; ranMs < forMs; ranMs += STEP_MS) {
      this.#nowMs += STEP_MS;
      this.stage.advance(STEP_MS);
      this.#turn();
    }
  }

  #turn(): void {
    for (const [worker, call] of this.#running) {
      call.leftMs -= STEP_MS;
      const state = this.fleet.worker(worker);
      if (state === undefined) continue;
      const { name } = call;
      const computing = {
        ...{ invocation: name, attempt: 1, node: 'f', function: name, overSinceUs: undefined },
        sinceUs: call.sinceMs * 1_000,
      };
      this.fleet.noteComputing(state, call.leftMs > 0 ? computing : undefined);
      if (call.leftMs <= 0) this.#running.delete(worker);
    }
    // One worker stays free for short calls.
    for (const { id } of this.fleet.freeWorkers().slice(1)) {
      const next = this.#running.has(id) ? undefined : this.#waiting.shift();
      if (next !== undefined) this.#running.set(id, { ...next, sinceMs: this.#nowMs });
    }
    this.#pool.evaluate();
  }

  #join(isExtra: boolean): void {
    this.#last += 1;
    const id = `w${this.#last}`;
    this.fleet.join(id, [`${id}/e1`], isExtra);
  }
}

test('[POOL6] six long calls get six workers and leave one free, then the pool shrinks slowly', () => {
  const load = new Load(10);
  load.run(1_000);
  expect(load.workers).toEqual(['w1', 'w2']);
  for (let call = 1; call <= 6; call += 1) load.call(`f${call}`, 10_000);
  load.run(5_000);
  expect(load.workers).toHaveLength(7);
  expect(load.free).toBe(1);
  load.run(15_000);
  expect(load.workers).toHaveLength(7);
  load.run(20_000);
  expect(load.workers).toEqual(['w1', 'w2']);
  const plans = load.stage.emitted.flatMap((event) => (event.kind === 'plan.made' ? [event] : []));
  expect(plans[0]).toMatchObject({
    actions: [{ type: 'workers', add: 1 }],
    unmet: [],
    snapshot: { workers: 2 },
  });
  expect(plans[0]!.actions[0]!.why).toMatch(
    /calls? waits?; one worker stays free for short calls\.$/u,
  );
  expect(
    plans.flatMap(({ actions }) => actions.map(({ add }) => add)).reduce((a, b) => a + b),
  ).toBe(0);
});

test('[POOL6] the pool stops at its limit, and the plan reports the unmet need', () => {
  const load = new Load(3);
  for (let call = 1; call <= 6; call += 1) load.call(`f${call}`, 4_000);
  load.run(3_000);
  expect(load.workers).toHaveLength(3);
  expect(load.free).toBe(1);
  const unmet = load.stage.emitted.flatMap((event) =>
    event.kind === 'plan.made' ? event.unmet : [],
  );
  expect(unmet[0]).toContain('WORKERS_MAX allows 3');
});

test('[POOL6] a load of brief calls gets no more workers than there are cores for', () => {
  const load = new Load(10);
  for (let round = 0; round < 100; round += 1) {
    for (let call = 0; call < 4; call += 1) load.call('brief', 50);
    load.run(100);
  }
  expect(load.workers.length).toBeLessThanOrEqual(3);
});

test('[POOL6] a worker that a person added stays, whatever the load', () => {
  const load = new Load(10);
  load.addByHand();
  for (let call = 1; call <= 4; call += 1) load.call(`f${call}`, 3_000);
  load.run(40_000);
  expect(load.workers).toEqual(['w1', 'w2', 'w3']);
  expect(load.drained).not.toHaveLength(0);
});

test('[POOL6] workers that are killed under load are replaced, and no more than that', () => {
  const load = new Load(10);
  for (let round = 0; round < 10; round += 1) {
    for (const worker of ['w1', 'w2']) load.kill(worker);
    for (let call = 0; call < 8; call += 1) load.call('brief', 50);
    load.run(START_MS - STEP_MS);
    expect(load.workers).toEqual([]);
    load.run(STEP_MS + 800);
    expect(load.workers.toSorted()).toEqual(['w1', 'w2']);
  }
  expect(load.stage.emitted).toEqual([]);
  // Calls that still wait after the replacements have joined do grow the pool.
  load.kill('w1');
  for (let call = 1; call <= 3; call += 1) load.call(`f${call}`, 5_000);
  load.run(4_000);
  expect(load.workers).toHaveLength(4);
});
