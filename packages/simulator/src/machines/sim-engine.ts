/**
 * The engine of a simulated cluster: the twin behind a network, with the faults that a client of
 * PostgreSQL meets.
 */
import {
  type Batch,
  type Engine,
  EngineFailure,
  type MemoryEngine,
  memoryEngine,
  type Random,
} from '@stormglass/runtime';
import type { EngineFault, Host } from '../schedule/machines-plan.ts';
import { drawChance, drawInteger, type Range } from '../world/draws.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import { ClockGain, WALL_START_MS } from '../world/sim-clock.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';

/** A client gives a statement up immediately, when its connection breaks, or at its deadline. */
const FAILURE_US: readonly Range[] = [
  { min: 100, max: 20_000 },
  { min: 100, max: 20_000 },
  { min: 100, max: 2_000_000 },
];

export type StatementKind = keyof Engine;

interface Statement<Answer> {
  readonly kind: StatementKind;
  readonly run: (engine: Engine) => Promise<Answer>;
  /** The answer of a deposed primary; `undefined` if it would have to commit, and so hangs. */
  readonly runDeposed?: (engine: MemoryEngine) => Promise<Answer | undefined>;
  readonly needsRoom?: boolean;
}

interface ActiveFault extends EngineFault {
  readonly host: Host;
  readonly deposed: MemoryEngine | undefined;
}

interface Client {
  readonly host: Host;
  readonly lifetime: SimLifetime;
  readonly random: Random;
}

export interface SimEngineOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly faults: FaultCounter;
  /** How long a statement takes. */
  readonly delayUs: Range;
  /** Wraps the twin, to plant a defect. */
  readonly wrap: ((engine: Engine) => Engine) | undefined;
  /** Sees the batches of a statement just before it reaches the primary. */
  readonly beforeSave: (batches: readonly Batch[]) => void;
  /** Sees each batch that has counted. */
  readonly onSaved: (batch: Batch) => void;
  readonly onStatement: ((host: Host, kind: StatementKind) => void) | undefined;
}

export class SimEngine {
  readonly primary: MemoryEngine;
  /** The error of its clock. */
  aheadMs = 0;
  readonly clock: ClockGain;
  readonly #options: SimEngineOptions;
  readonly #engine: Engine;
  readonly #active = new Map<string, ActiveFault>();

  constructor(options: SimEngineOptions) {
    this.#options = options;
    this.clock = new ClockGain(options.queue);
    this.primary = memoryEngine({
      nowMs: () =>
        WALL_START_MS + options.queue.nowUs / 1000 + this.aheadMs + this.clock.gainedMs(),
    });
    this.#engine = options.wrap?.(this.primary) ?? this.primary;
  }

  /** @param deposed the data of the former primary */
  begin(id: string, fault: EngineFault & { readonly host: Host }, deposed?: MemoryEngine): void {
    this.#active.set(id, { ...fault, deposed });
  }

  end(id: string): void {
    this.#active.delete(id);
  }

  /** The port of one machine. What it has sent takes effect even if it dies meanwhile. */
  portOf(host: Host, lifetime: SimLifetime): Engine {
    const { queue, random, beforeSave, onSaved } = this.#options;
    const client = { host, lifetime, random: random.fork(`${host} from ${queue.nowUs}`) };
    const write = <Answer>(kind: StatementKind, run: Statement<Answer>['run']): Promise<Answer> =>
      this.#send(client, { kind, run });
    const read = <Answer>(kind: StatementKind, run: Statement<Answer>['run']): Promise<Answer> =>
      this.#send(client, { kind, run, runDeposed: run });
    return {
      view: () => read('view', (engine) => engine.view()),
      load: (keys) => read('load', (engine) => engine.load(keys)),
      scan: (store, range) => read('scan', (engine) => engine.scan(store, range)),
      count: (store, prefix) => read('count', (engine) => engine.count(store, prefix)),
      beat: (member, report) => write('beat', (engine) => engine.beat(member, report)),
      change: (change) => write('change', (engine) => engine.change(change)),
      confirm: (store) => write('confirm', (engine) => engine.confirm(store)),
      save: (batches) =>
        this.#send(client, {
          kind: 'save',
          needsRoom: batches.some(({ entries }) => entries.length > 0),
          run: async (engine) => {
            beforeSave(batches);
            const counted = await engine.save(batches);
            for (const [index, batch] of batches.entries())
              if (counted[index] === true) onSaved(batch);
            return counted;
          },
          runDeposed: async (engine) => {
            const counted = await engine.copy().save(batches);
            return counted.includes(true) ? undefined : counted;
          },
        }),
    };
  }

  #send<Answer>(client: Client, statement: Statement<Answer>): Promise<Answer> {
    const { queue, delayUs, faults, onStatement } = this.#options;
    const { host, lifetime, random } = client;
    return new Promise((resolve, reject) => {
      if (!lifetime.isAlive) return;
      onStatement?.(host, statement.kind);
      const halfUs = (): number => drawInteger(random, delayUs) / 2;
      const answer = (afterUs: number, settle: () => void): void =>
        void queue.after(afterUs, () => lifetime.run(queue, settle));
      const succeed = (result: Answer): void => answer(halfUs(), () => resolve(result));
      const fail = (outcome: EngineFailure['outcome'] = 'unknown'): void => {
        const range =
          FAILURE_US[outcome === 'unknown' ? drawInteger(random, { min: 0, max: 2 }) : 0];
        const failure = new EngineFailure(outcome, `The simulated ${statement.kind} has failed`);
        answer(drawInteger(random, range ?? delayUs), () => reject(failure));
      };
      const runAfter = (afterUs: number, then?: (result: Answer) => void): void =>
        void queue.after(afterUs, () => void statement.run(this.#engine).then(then));
      const fault = this.#faultOf(client, statement);
      if (fault === undefined) {
        runAfter(halfUs(), succeed);
        return;
      }
      faults.count(`engine ${fault.manner}`);
      const lateUs = drawInteger(random, { min: 0, max: fault.lateMs * 1000 });
      switch (fault.manner) {
        case 'slow':
          if (drawChance(random, 0.5)) runAfter(lateUs, succeed);
          else runAfter(halfUs(), (result) => answer(lateUs, () => resolve(result)));
          break;
        case 'outage':
          fail(drawChance(random, 0.2) ? 'no-effect' : 'unknown');
          break;
        case 'full':
          fail('full');
          break;
        case 'lost answer':
          runAfter(halfUs(), () => fail());
          break;
        case 'late':
          runAfter(lateUs);
          fail();
          break;
        case 'deposed': {
          const old = fault.deposed && statement.runDeposed?.(fault.deposed);
          void Promise.resolve(old).then((result) =>
            result === undefined ? fail() : succeed(result),
          );
          break;
        }
      }
    });
  }

  #faultOf({ host, random }: Client, { needsRoom }: Statement<unknown>): ActiveFault | undefined {
    for (const fault of this.#active.values()) {
      if (!fault.hitsAll && fault.host !== host) continue;
      if (fault.manner === 'full' && needsRoom !== true) continue;
      if (drawChance(random, fault.share)) return fault;
    }
    return undefined;
  }
}
