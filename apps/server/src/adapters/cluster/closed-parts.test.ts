// Batches that machines have closed read everywhere as if the controller had logged each of their events.
import {
  type ClusterView,
  type EmittedEvent,
  encodedEntry,
  logEntry,
  RUN_LINE,
  RunLineWriter,
  textOfRunLine,
} from '@stormglass/contract';
import {
  type ClosedGroup,
  closeEvents,
  groupOf,
  type LogItem,
  makeProgram,
  periodOfInvocation,
  type RunRecord,
} from '@stormglass/control';
import {
  BlockStore,
  closeRuns,
  Database,
  eventPacker,
  findRuns,
  OpenBlock,
  readTrace,
} from '@stormglass/history/testkit';
import { expect, test } from 'vitest';
import { createLogWithImages } from './cluster-image.ts';

const idOf = (n: number): string => `imk3x9a${String(n).padStart(2, '0')}00000-m2`;
const entry = (event: EmittedEvent) => logEntry(1, event);
const started = (invocation: string) =>
  entry({
    ...{ kind: 'invocation.started', invocation, attempt: 1, dag: 'd', dagVersion: 1 },
    ...{ consistency: 'lww', schedule: {} },
  } as const);
const finished = (invocation: string) =>
  entry({
    kind: 'invocation.finished',
    invocation,
    status: 'succeeded',
    durationUs: 1,
    attempts: 1,
  });
const merged = (invocation: string) =>
  entry({
    ...{ kind: 'storage.merged', invocation, storage: 's1', key: `key of ${invocation}` },
    ...{ incoming: { w: 1 }, after: { w: 1 }, relation: 'new', lattice: 'register', siblings: 1 },
  });
/** A node of the run starts, and reads two cached keys. */
function runLine(invocation: string) {
  const of = { invocation, attempt: 1, node: 'n', worker: 'w1' };
  const start = { kind: 'function.started', ...of, function: 'f' } as const;
  const line = new RunLineWriter(1, start);
  line.add(1, start);
  const summary = { version: { w: 1 }, siblings: 1, bytes: 1 };
  line.addHits(2, {
    shared: { kind: 'cache.read', ...of, outcome: 'hit', durationUs: 1 },
    hits: ['all', `read by ${invocation}`].map((key) => ({ key, rule: 'lww/local', summary })),
  });
  return encodedEntry({ at: 1, kind: RUN_LINE, invocation, text: textOfRunLine(line) }, 'w1');
}
const joined = (id: string) => entry({ kind: 'cluster.changed', change: 'storage-joined', id });
const sent = (mark: number): LogItem => ({ type: 'sent', mark });
const received = (machine: string, mark: number): LogItem => ({
  ...{ type: 'received', machine, incarnation: 1, mark },
});

const group = (feeds: Record<string, LogItem[]>): ClosedGroup =>
  groupOf(
    Object.entries(feeds).map(([machine, items]) => {
      return { machine, incarnation: 1, closed: closeEvents(items, machine, eventPacker) };
    }),
    eventPacker.decompress,
  );

/** A run of m2 with its key on m3. */
const wholeRun = (n: number, id = idOf(n)): ClosedGroup =>
  group({
    m3: [received('m2', n), merged(id), sent(n)],
    m2: [started(id), runLine(id), sent(n), received('m3', n), finished(id)],
  });

const recordOf = (n: number, firstBlock: number): RunRecord => ({
  ...{ id: idOf(n), ordinal: n, firstBlock, startedAtMs: n, durationUs: 1, attempts: 1 },
  program: makeProgram('dag', { id: 'd', name: 'd', version: 1 }, []),
  ...{
    consistency: 'lww',
    status: 'succeeded',
    workers: ['w1'],
    isTraced: true,
    isAccepted: false,
  },
  ...{ arguments: `{"n":${n}}`, outputField: 'result', output: ['1'], session: '' },
});

test('the history finds closed runs, and numbers their events as the live log does', () => {
  const { log } = createLogWithImages();
  const store = new BlockStore(new Database(':memory:', 2 ** 24));
  let block = new OpenBlock(1);
  const write = (): void => {
    store.append(block.close({ epochMs: 0, closedMs: block.id, driftMs: 0, lastOrdinal: 3 }));
    block = new OpenBlock(block.id + 1);
  };
  log.onAppend((one) => block.addEvent(log.newest, one));
  log.onClosed((one) => block.addClosedEvents(log.newest, one));
  log.appendClosed(group({ m2: [started(idOf(1)), runLine(idOf(1))] }));
  write();
  log.appendClosed(wholeRun(2));
  block.addStart(idOf(3));
  log.append(started(idOf(3)));
  log.append(runLine(idOf(3)));
  log.appendClosed(group({ m3: [merged(idOf(1)), merged(idOf(3))] }));
  log.append(finished(idOf(3)));
  block.addRun(recordOf(3, 2));
  block.addClosedRuns(closeRuns([recordOf(2, 9)]), () => 2);
  write();
  log.appendClosed(group({ m2: [finished(idOf(1))] }));
  block.addClosedRuns(closeRuns([recordOf(1, 9)]), (period) =>
    period === periodOfInvocation(idOf(1)) ? 1 : 3,
  );
  write();

  expect(store.status().runs).toBe(3);
  for (const n of [1, 2, 3]) {
    const { run } = store.find(idOf(n))!;
    expect(run).toEqual(recordOf(n, n === 1 ? 1 : 2));
    const { events } = readTrace(store, run, false);
    expect(events.map(({ kind }) => kind)).toEqual([
      'invocation.started',
      'function.started',
      'cache.read',
      'cache.read',
      'storage.merged',
      'invocation.finished',
    ]);
    expect(events).toEqual(log.trace(run.id).map(({ text }) => JSON.parse(text())));
    for (const filter of [{ wrote: `key of ${run.id}` }, { read: `read by ${run.id}` }]) {
      const found = findRuns(store, { targets: [], ...filter }, 9).runs;
      expect(found.map(({ id }) => id)).toEqual([run.id]);
    }
  }
});

test('an image counts the events that passed a log unread, and knows which runs are in progress', async () => {
  const imageOf = async (isClosed: boolean) => {
    const { log, images } = createLogWithImages(8);
    const image = () => new Promise<{ seq: number; view: ClusterView }>(images.request);
    let opened = 0;
    const add = (closedGroup: ClosedGroup): void => {
      if (isClosed)
        log.appendClosed({ ...closedGroup, open: () => ((opened += 1), closedGroup.open()) });
      else for (const each of closedGroup.open()) log.append(each);
    };
    log.append(joined('s1'));
    log.append(entry({ kind: 'cluster.changed', change: 'worker-joined', id: 'w1' }));
    add(group({ m2: [started('ends')] }));
    await image();
    add(group({ m2: [started('lasts'), runLine('lasts'), started('passes')] }));
    add(group({ m2: [finished('ends')] }));
    log.append(finished('passes'));
    for (let n = 1; n <= 50; n += 1) add(wholeRun(n));
    log.append(merged('other'));
    expect(opened).toBeLessThanOrEqual(1);
    const { seq, view } = await image();
    expect(opened).toBeLessThan(10);
    const statuses = new Map(
      view.invocations.map(({ invocation, status }) => [invocation, status]),
    );
    const running = [...statuses.keys()].filter((id) => statuses.get(id) === 'running');
    const texts = [log.oldest, log.newest].map(log.text);
    const { storages, workers } = view;
    return { seq, running, ends: statuses.get('ends'), storages, workers, texts };
  };
  const closed = await imageOf(true);
  expect(closed).toMatchObject({ running: ['lasts'], storages: { s1: { merges: 51 } } });
  expect(closed.workers).toMatchObject({ w1: { hits: 102 } });
  expect(closed).toEqual(await imageOf(false));
});
