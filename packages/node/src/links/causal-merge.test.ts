import { logEntry, type LogEntry, type RuntimeEvent } from '@stormglass/contract';
import { CausalKnowledge, CausalMerge, type Causes, SentCauses } from '@stormglass/runtime';
import fc from 'fast-check';
import { describe, expect, inject, test } from 'vitest';
import { inLaterTurn } from '../turns.ts';
import { EventOutbox, readEventLines } from './event-outbox.ts';

const named = (id: string): RuntimeEvent => ({
  kind: 'cluster.changed',
  change: 'storage-joined',
  id,
});
const timed = (id: string): LogEntry => logEntry(0, named(id));
const idOf = (entry: LogEntry): string => {
  const event = entry.event();
  return event.kind === 'cluster.changed' ? event.id : '?';
};

function mergeInto(admitted: string[], bufferedMax?: number): CausalMerge {
  return new CausalMerge({
    admit: (event) => admitted.push(idOf(event)),
    later: inLaterTurn,
    bufferedMax,
  });
}

describe('CausalMerge', () => {
  test('an effect that overtook its cause waits for it', () => {
    const admitted: string[] = [];
    const merge = mergeInto(admitted);
    for (const source of ['w1.1', 'w2.1']) merge.open(source);
    merge.offer('w2.1', 0, [timed('effect')], new Map([['w1.1', 2]]));
    expect(admitted).toEqual([]);
    merge.offer('w1.1', 0, [timed('other')]);
    expect(merge.buffered).toBe(1);
    merge.offer('w1.1', 1, [timed('cause')]);
    expect(admitted).toEqual(['other', 'cause', 'effect']);
    expect(merge.buffered).toBe(0);
  });

  test('new causes delay a source’s later events, not its earlier ones', () => {
    const admitted: string[] = [];
    const merge = mergeInto(admitted);
    for (const source of ['w1.1', 'w2.1']) merge.open(source);
    merge.offer('w2.1', 0, [timed('before')]);
    merge.offer('w2.1', 1, [timed('after')], new Map([['w1.1', 1]]));
    expect(admitted).toEqual(['before']);
    merge.offer('w1.1', 0, [timed('cause')]);
    expect(admitted).toEqual(['before', 'cause', 'after']);
  });

  test('events wait for the sent events of a lost source, but not for its unsent ones', () => {
    const admitted: string[] = [];
    const merge = mergeInto(admitted);
    for (const source of ['w1.1', 'w2.1', 'w3.1']) merge.open(source);
    merge.offer('w2.1', 0, [timed('second')], new Map([['w1.1', 1]]));
    merge.offer('w3.1', 0, [timed('third')], new Map([['w2.1', 9]]));
    merge.lose('w2.1');
    expect(admitted).toEqual([]);
    merge.lose('w1.1');
    expect(admitted).toEqual(['second', 'third']);
  });

  test('causes from an unknown source are ignored', () => {
    const admitted: string[] = [];
    const merge = mergeInto(admitted);
    merge.open('w1.2');
    merge.offer('w1.2', 0, [timed('event')], new Map([['w1.1', 100]]));
    expect(admitted).toEqual(['event']);
  });

  test('too many waiting events are admitted all the same', () => {
    const admitted: string[] = [];
    const merge = mergeInto(admitted, 3);
    for (const source of ['w1.1', 'w2.1']) merge.open(source);
    merge.offer('w2.1', 0, ['a', 'b', 'c'].map(timed), new Map([['w1.1', 1]]));
    expect(admitted).toEqual([]);
    merge.offer('w2.1', 3, [timed('d')]);
    expect(admitted).toEqual(['a', 'b', 'c', 'd']);
  });

  test('thousands of events that one cause releases are admitted over several turns', () => {
    const admitted: string[] = [];
    const turns: (() => void)[] = [];
    const merge = new CausalMerge({
      admit: (event) => admitted.push(idOf(event)),
      later: (step) => turns.push(step),
    });
    for (const source of ['w1.1', 'w2.1']) merge.open(source);
    const effects = Array.from({ length: 3_000 }, (_, index) => `effect ${index}`);
    merge.offer('w2.1', 0, effects.slice(0, 2_000).map(timed), new Map([['w1.1', 1]]));
    merge.offer('w1.1', 0, [timed('cause')]);
    const afterCause = admitted.length;
    expect(afterCause).toBeLessThan(500);
    // Later offers keep the backlog from growing, without emptying it in their turn.
    merge.offer('w2.1', 2_000, effects.slice(2_000, 2_001).map(timed));
    merge.offer('w2.1', 2_001, effects.slice(2_001).map(timed));
    expect(admitted).toHaveLength(afterCause + 1_000);
    let isDrained = false;
    merge.lose('w2.1', () => (isDrained = true));
    expect(isDrained).toBe(false);
    for (const turn of turns) {
      const before = admitted.length;
      turn();
      expect(admitted.length - before).toBeLessThan(500);
    }
    expect(admitted).toEqual(['cause', ...effects]);
    expect(isDrained).toBe(true);
  });

  test('a turn is limited by the events that its entries stand for, and admits at least one', () => {
    const admitted: number[] = [];
    const turns: (() => void)[] = [];
    const merge = new CausalMerge<number>({
      admit: (events) => admitted.push(events),
      eventsIn: (events) => events,
      later: (step) => turns.push(step),
    });
    merge.open('w1.1');
    merge.offer('w1.1', 0, [512, 200, 200, 200, 200, 10_000, 4]);
    expect(admitted.splice(0)).toEqual([512]);
    merge.offer('w1.1', 7, [400]);
    expect(admitted.splice(0)).toEqual([200, 200]);
    for (const expected of [[200, 200], [10_000], [4, 400]]) {
      turns.shift()!();
      expect(admitted.splice(0)).toEqual(expected);
    }
    expect([turns, merge.buffered]).toEqual([[], 0]);
  });

  test('an event emitted while another is admitted comes after it', () => {
    const admitted: string[] = [];
    const merge: CausalMerge = new CausalMerge({
      admit: (event) => {
        admitted.push(idOf(event));
        if (idOf(event) === 'a') merge.offer('server', 0, [timed('reaction')]);
      },
      later: inLaterTurn,
    });
    for (const source of ['server', 'w1.1']) merge.open(source);
    merge.offer('w1.1', 0, [timed('a'), timed('b')]);
    expect(admitted).toEqual(['a', 'b', 'reaction']);
  });
});

/** A frame on a simulated link. */
let time = 0;
const tick = () => (time += 1);

type Sent =
  | {
      readonly type: 'events';
      readonly first: number;
      readonly events: readonly LogEntry[];
      readonly causes: Causes | undefined;
    }
  | {
      readonly type: 'message';
      readonly sentAt: number;
      readonly past: ReadonlySet<string>;
      readonly causes: Causes | undefined;
    };

/** A worker as worker.ts wires it, on links that the test drains in any order. */
class TestProcess {
  readonly name: string;
  readonly knowledge: CausalKnowledge;
  readonly outbox: EventOutbox;
  readonly links = new Map<string, { readonly sentCauses: SentCauses; readonly queue: Sent[] }>();
  /**
   * The true causal past: every event that happened before now, as far as this process was reached
   * by it.
   */
  readonly past = new Set<string>();
  endOfTurn: (() => void)[] = [];
  isAlive = true;
  #turnBeganAt = 0;
  #emitted = 0;

  constructor(name: string, others: readonly string[]) {
    this.name = name;
    this.knowledge = new CausalKnowledge(name);
    for (const other of others) {
      const sentCauses = new SentCauses(this.knowledge);
      this.links.set(other, { sentCauses, queue: [] });
    }
    const toServer = this.links.get('server')!;
    this.outbox = new EventOutbox({
      knowledge: this.knowledge,
      clock: { nowUs: () => 0, wallMs: () => 0 },
      send: (first, count, lines) =>
        toServer.queue.push({
          type: 'events',
          first,
          events: readEventLines(lines, count, name)!,
          causes: toServer.sentCauses.next(),
        }),
      atTurnEnd: (callback) => {
        this.#turnBeganAt = tick();
        this.endOfTurn.push(callback);
      },
    });
  }

  /** The id lists the whole past, for the oracle. */
  emit(pasts: Map<string, ReadonlySet<string>>): void {
    const id = `${this.name}#${(this.#emitted += 1)}`;
    pasts.set(id, new Set(this.past));
    this.past.add(id);
    this.outbox.emit(named(id), 0);
  }

  send(to: string): void {
    const { sentCauses, queue } = this.links.get(to)!;
    queue.push({
      type: 'message',
      sentAt: tick(),
      past: new Set(this.past),
      causes: sentCauses.next(),
    });
  }

  turnEnds(): void {
    for (const callback of this.endOfTurn.splice(0)) callback();
  }

  receiveFrom(from: string, message: Extract<Sent, { type: 'message' }>): void {
    // Sockets are read between turns.
    if (message.sentAt > this.#turnBeganAt) this.turnEnds();
    if (message.causes !== undefined) {
      // Except on the link to the server, whose log needs every cause.
      if (from !== 'server') this.links.get(from)!.sentCauses.markKnown(message.causes);
      this.knowledge.learn(message.causes);
    }
    for (const id of message.past) this.past.add(id);
  }
}

const WORKERS = ['w1.1', 'w2.1', 'w3.1'] as const;
const worker = fc.constantFrom(...WORKERS);
const step = fc.oneof(
  { weight: 20, arbitrary: fc.record({ do: fc.constant('emit' as const), at: worker }) },
  {
    weight: 20,
    arbitrary: fc.record({
      do: fc.constant('send' as const),
      at: worker,
      to: fc.constantFrom(...WORKERS, 'server'),
    }),
  },
  {
    weight: 30,
    arbitrary: fc.record({
      do: fc.constant('deliver' as const),
      at: worker,
      to: fc.constantFrom(...WORKERS, 'server'),
    }),
  },
  { weight: 10, arbitrary: fc.record({ do: fc.constant('turn' as const), at: worker }) },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('server' as const), at: worker }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('crash' as const), at: worker }) },
);

/** The server as server-hub.ts wires it. */
class TestServer {
  readonly admitted: string[] = [];
  readonly merge = mergeInto(this.admitted);
  readonly knowledge = new CausalKnowledge('server');
  readonly carried = new Map();
  readonly own = new SentCauses(this.knowledge, 'server');
  readonly sentCauses = new Map(WORKERS.map((name) => [name, new SentCauses(this.knowledge)]));
  readonly past = new Set<string>();
  #emitted = 0;

  constructor() {
    for (const source of ['server', ...WORKERS]) this.merge.open(source);
  }

  emit(pasts: Map<string, ReadonlySet<string>>): void {
    const id = `server#${this.#emitted + 1}`;
    pasts.set(id, new Set(this.past));
    this.past.add(id);
    const causes = this.own.next();
    this.knowledge.countEmitted(1);
    this.merge.offer('server', this.#emitted, [timed(id)], causes);
    this.#emitted += 1;
  }

  receiveFrom(from: (typeof WORKERS)[number], sent: Sent): void {
    const causes = new Map(sent.causes);
    this.carried.set(from, new Map([...(this.carried.get(from) ?? []), ...causes]));
    if (sent.type === 'events') {
      this.merge.offer(from, sent.first, sent.events, this.carried.get(from));
      this.carried.delete(from);
      causes.set(from, sent.first + sent.events.length);
    } else {
      for (const id of sent.past) this.past.add(id);
    }
    this.sentCauses.get(from)!.markKnown(causes);
    this.knowledge.learn(causes);
  }
}

test('however links race and workers die, causes come first and no event is held for ever', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 250, size: 'max' }), (steps) => {
      const server = new TestServer();
      const pasts = new Map<string, ReadonlySet<string>>();
      const processes = new Map(
        WORKERS.map((name) => [
          name,
          new TestProcess(name, [...WORKERS.filter((other) => other !== name), 'server']),
        ]),
      );
      const serverQueues = new Map(WORKERS.map((name) => [name, [] as Sent[]]));
      const deliverToServer = (name: (typeof WORKERS)[number]): boolean => {
        const sent = processes.get(name)!.links.get('server')!.queue.shift();
        if (sent !== undefined) server.receiveFrom(name, sent);
        return sent !== undefined;
      };
      for (const { do: action, at, ...rest } of steps) {
        const process = processes.get(at)!;
        const to = 'to' in rest ? rest.to : 'server';
        if (action === 'server') {
          server.emit(pasts);
          const causes = server.sentCauses.get(at)!.next();
          serverQueues
            .get(at)!
            .push({ type: 'message', sentAt: tick(), past: new Set(server.past), causes });
          continue;
        }
        if (action === 'deliver') {
          if (to === 'server') deliverToServer(at);
          else if (to === at) {
            const message = serverQueues.get(at)!.shift();
            if (message?.type === 'message' && process.isAlive)
              process.receiveFrom('server', message);
          } else {
            const sent = process.links.get(to)!.queue.shift();
            const receiver = processes.get(to)!;
            if (sent?.type === 'message' && receiver.isAlive) receiver.receiveFrom(at, sent);
          }
          continue;
        }
        if (!process.isAlive || to === at) continue;
        if (action === 'emit') process.emit(pasts);
        else if (action === 'send') process.send(to);
        else if (action === 'turn') process.turnEnds();
        else {
          // Frames in flight still arrive; unsent events are lost.
          process.isAlive = false;
        }
      }
      for (const process of processes.values()) if (process.isAlive) process.turnEnds();
      for (const name of WORKERS) {
        while (deliverToServer(name));
        if (!processes.get(name)!.isAlive) server.merge.lose(name);
      }

      expect(server.merge.buffered).toBe(0);
      const position = new Map(server.admitted.map((id, index) => [id, index]));
      expect(position.size).toBe(server.admitted.length);
      for (const [id, past] of pasts) {
        const own = position.get(id);
        const process = processes.get(id.split('#')[0] as (typeof WORKERS)[number]);
        if (own === undefined) {
          expect(process?.isAlive).toBe(false);
          continue;
        }
        for (const cause of past) {
          const before = position.get(cause);
          if (before !== undefined) expect(before).toBeLessThan(own);
        }
      }
    }),
    { numRuns: inject('suite') === 'quick' ? 100 : 400 },
  );
});
