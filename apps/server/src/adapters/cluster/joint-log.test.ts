import type { EmittedEvent, LogEntry } from '@stormglass/contract';
import { JointLog } from '@stormglass/control';
import { must } from '@stormglass/core';
import { eventPacker } from '@stormglass/history';
import { MachineLinks, ServerHub } from '@stormglass/node';
import { CONTROLLER, type MachineView } from '@stormglass/runtime';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { nodePorts } from './node-ports.ts';
import { testCalls } from '../../testkit/test-calls.ts';

const logger = pino({ level: 'silent' });
const clock = { nowUs: () => 7, wallMs: () => 0 };

const line = (text: string): EmittedEvent => ({
  kind: 'log',
  invocation: 'run',
  attempt: 1,
  worker: 'w1',
  level: 'info',
  text,
});
const change = (what: 'worker-joined' | 'worker-left', id: string): EmittedEvent => ({
  kind: 'cluster.changed',
  change: what,
  id,
});

function wordsOf(entry: LogEntry): string {
  const event = entry.event();
  if (event.kind === 'cluster.changed') return `${event.change} ${event.id}`;
  return event.kind === 'log' ? event.text : event.kind;
}

/** A machine without roles. It answers each message with an event and a message to the next machine. */
async function machine(id: string, next: string) {
  const links = await MachineLinks.listen({ host: '127.0.0.1', port: 0, log: logger });
  onTestFinished(() => links.close());
  const hub = new ServerHub({ clock, log: logger, onEvent: (entry) => log.add(entry) });
  const log: JointLog = new JointLog({
    hub,
    links,
    calls: testCalls(id, links),
    ports: nodePorts(logger),
    nowUs: clock.nowUs,
    packer: eventPacker,
    onSkipped: () => undefined,
  });
  onTestFinished(() => log.close());
  const address = `127.0.0.1:${links.port}`;
  const view: MachineView = {
    id,
    incarnation: 1,
    address,
    state: 'ready',
    release: '',
    running: 0,
    busy: 0,
  };
  const linked = new Set<string>();
  const countDown = (request: number): void => {
    hub.events.emit(line(String(request)));
    if (request > 0)
      links.send(next, 'client', {
        type: 'executor.receipt',
        request: request - 1,
        delivered: true,
      });
  };
  links.open(view, 'ab', {
    onMessage: (_from, _to, message) => 'request' in message && countDown(message.request),
    onLink: (other) => linked.add(other),
    onUnknownPeer: () => undefined,
  });
  const entries: LogEntry[] = [];
  const replaced: string[] = [];
  const collect = (): void =>
    log.collect({
      onEvent: (entry) => entries.push(entry),
      onReplaced: (key) => replaced.push(key),
    });
  const logged = async (): Promise<string[]> => {
    await log.whenLogged();
    return entries.map(wordsOf);
  };
  const { emit } = hub.events;
  return { links, log, view, linked, countDown, emit, collect, entries, replaced, logged };
}
type Machine = Awaited<ReturnType<typeof machine>>;

/** The first machine is the controller. */
function setMembers(members: readonly Machine[], term: number): void {
  const machines = members.map(({ view }) => view);
  const holders = new Map([[CONTROLLER, { machine: must(machines[0], 'a member').id, term }]]);
  for (const { links, log } of members) {
    links.setPeers(machines);
    log.follow({ machines, holders });
  }
}

async function three(): Promise<[Machine, Machine, Machine]> {
  const all = await Promise.all([machine('m1', 'm2'), machine('m2', 'm3'), machine('m3', 'm1')]);
  setMembers(all, 1);
  await expect.poll(() => all.map(({ linked }) => linked.size)).toEqual([2, 2, 2]);
  all[0].collect();
  return all;
}

test('events that cause each other across machines are logged in that order', async () => {
  const [m1, m2] = await three();
  m2.countDown(99);
  await expect.poll(m1.logged).toHaveLength(100);
  expect(await m1.logged()).toEqual(Array.from({ length: 100 }, (_, at) => String(99 - at)));
});

test('an event of another machine keeps its time, space and storage node, and a replaced value follows', async () => {
  const [m1, m2] = await three();
  const merged = {
    kind: 'storage.merged',
    storage: 's7',
    key: 'a b\n',
    incoming: {},
    after: {},
    relation: 'new',
  } as const;
  m2.emit({ space: 'anna', ...merged }, 123);
  const metadata = { epoch: 0, clock: new Map([['w', 1]]), dependencies: new Map() };
  m2.log.addReplaced('large', { kind: 'set', ...metadata, elements: new Set(['1']) });
  await m1.log.whenLogged();
  expect(m1.entries).toMatchObject([{ at: 123, space: 'anna', mergedAt: 's7' }]);
  expect(m1.entries[0]?.event()).toEqual(merged);
  expect(m1.replaced).toEqual(['large']);
});

test('the next controller gets the live workers and the events of the gap, and nothing twice', async () => {
  const [m1, m2, m3] = await three();
  m3.emit(change('worker-joined', 'w33'));
  m3.emit(change('worker-joined', 'w34'));
  m3.emit(change('worker-left', 'w34'));
  m3.emit(line('before'));
  await m1.log.stopCollecting();
  m3.emit(line('in the gap'));
  m1.links.close();
  setMembers([m2, m3], 2);
  m2.collect();
  expect(await m2.logged()).toEqual(['worker-joined w33', 'in the gap']);
  expect(m1.entries.map(wordsOf).slice(3)).toEqual(['before']);
});

test('a machine that dies holds up no events that it caused, and its workers have crashed', async () => {
  const [m1, m2, m3] = await three();
  m2.emit(change('worker-joined', 'w17'));
  await m1.log.whenLogged();
  m2.countDown(1);
  m2.links.close();
  await expect.poll(m1.logged).toEqual(['worker-joined w17', '0']);
  setMembers([m1, m3], 1);
  await expect.poll(m1.logged).toEqual(['worker-joined w17', '0', 'worker-crashed w17']);
});
