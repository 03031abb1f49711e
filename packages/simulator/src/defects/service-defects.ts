/**
 * Defects of the controller's services. Each takes away one of their durable steps, or the wait for it.
 */
import { termStore } from '@stormglass/control';
import { type MessageOf, type Store, type StoreEntry, StoreRefusal } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import { isServiceRun } from '../schedule/service-steps.ts';
import type { Defect } from './defect.ts';

const withStore =
  (replace: (store: Store) => Partial<Store>): Plant =>
  () => ({ controllerStore: (store) => ({ ...termStore(() => store), ...replace(store) }) });

const isOfQueue = ({ key }: StoreEntry): boolean => key.startsWith('accepted/');
const isMark = ({ key }: StoreEntry): boolean => key.startsWith('schedule/');

const answersFirst = withStore((store) => ({
  save: async (entries, removed) => {
    const saved = store.save(entries, removed);
    if (entries.every(isOfQueue)) saved.catch(() => undefined);
    else await saved;
  },
}));

const withoutQueue = withStore((store) => ({
  scan: async (range) => (await store.scan(range)).filter((entry) => !isOfQueue(entry)),
}));

const marksLater = withStore((store) => ({
  save: async (entries, removed) => {
    if (!entries.some(isOfQueue) || !entries.some(isMark)) return store.save(entries, removed);
    await store.save(entries.filter(isOfQueue), removed);
    return store.save(entries.filter(isMark));
  },
}));

/** A controller that has found marks saves no further one. */
const stuckAfterTakeOver = withStore((store) => {
  let hasFoundMarks = false;
  return {
    scan: async (range) => {
      const found = await store.scan(range);
      hasFoundMarks ||= found.some(isMark);
      return found;
    },
    save: (entries, removed) =>
      hasFoundMarks && entries.some(isMark)
        ? Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'Planted.' }))
        : store.save(entries, removed),
  };
});

const withoutIntent = withStore((store) => ({
  load: async (key) => (key === 'copy' ? undefined : store.load(key)),
}));

const staysSuspended = withStore((store) => ({
  save: (entries, removed) =>
    store.save(
      entries,
      removed?.filter((key) => !key.startsWith('suspended/')),
    ),
}));

const withoutRetryLinks = withStore((store) => ({
  save: (entries, removed) =>
    store.save(
      entries.filter(({ key }) => !key.startsWith('retried/')),
      removed,
    ),
}));

const withoutKeptPlaces = withStore((store) => ({
  scan: async (range) => (range.prefix.startsWith('suspended-at/') ? [] : store.scan(range)),
}));

/** The second record of the queue in one write is a handler's. */
const handlerInMemory = withStore((store) => ({
  save: (entries, removed) => {
    const [, handler] = entries.filter(isOfQueue);
    return store.save(
      entries.filter((entry) => entry !== handler),
      removed,
    );
  },
}));

const withStarts =
  (change: Partial<MessageOf<'executor.start'>>): Plant =>
  () => ({
    machine: (options, create) => {
      const { ports } = options;
      const send: typeof ports.transport.send = (to, message) =>
        ports.transport.send(
          to,
          message.type === 'executor.start' ? { ...message, ...change } : message,
        );
      return create({ ...options, ports: { ...ports, transport: { send } } });
    },
  });

/** Each machine records the answer under a key of its own. */
const keyOfMachine: Plant = () => ({
  machine: (options, create) => {
    const { ports, address } = options;
    const send: typeof ports.transport.send = (to, message) => {
      const isOfService = message.type === 'scheduler.invoke' && isServiceRun(message.invocation);
      if (!isOfService || message.identity === undefined) return ports.transport.send(to, message);
      const identity = { ...message.identity, key: `${message.identity.key} on ${address}` };
      return ports.transport.send(to, { ...message, identity });
    };
    return create({ ...options, ports: { ...ports, transport: { send } } });
  },
});

const sentOnce: Plant = () => ({
  peers: (peers) => ({
    ...peers,
    call: (machine, topic, body) => {
      const answer = peers.call(machine, topic, body);
      return /^table\..+\.change$/u.test(topic) ? answer.catch(() => true) : answer;
    },
  }),
});

const withoutRecords =
  (prefix: string): Plant =>
  () => ({
    engine: (engine) => ({
      ...engine,
      save: (batches) =>
        engine.save(
          batches.map((batch) => ({
            ...batch,
            entries: batch.entries.filter(({ key }) => !key.startsWith(prefix)),
          })),
        ),
    }),
  });

const ofServices = { level: 'lww', hasMachines: true, hasServices: true, isRare: true } as const;

export const serviceDefects: readonly Defect[] = [
  {
    ...ofServices,
    name: 'early-202',
    source: 'SVC1',
    what: 'an invocation is accepted before its record is durable',
    plant: answersFirst,
  },
  {
    ...ofServices,
    name: 'forgotten-queue',
    source: 'SVC1',
    what: 'a new controller does not resume the accepted invocations',
    plant: withoutQueue,
  },
  {
    ...ofServices,
    name: 'key-of-machine',
    source: 'SVC1',
    what: 'an accepted invocation has another idempotency key on each machine',
    plant: keyOfMachine,
  },
  {
    ...ofServices,
    name: 'late-mark',
    source: 'SVC2',
    what: "a due time's mark is saved after the record of its run",
    plant: marksLater,
  },
  {
    ...ofServices,
    name: 'stopped-schedule',
    source: 'SVC2',
    what: 'a schedule does not continue under the next controller',
    plant: stuckAfterTakeOver,
  },
  {
    ...ofServices,
    name: 'change-sent-once',
    source: 'SVC3',
    what: "a table's change is not sent again after a link has broken",
    plant: sentOnce,
  },
  {
    ...ofServices,
    name: 'forgotten-intent',
    source: 'SVC4',
    what: 'a new controller does not undo the batch that was interrupted',
    plant: withoutIntent,
  },
  {
    ...ofServices,
    name: 'doubled-resume',
    source: 'SVC5',
    what: 'a resumed run keeps its suspended record, and so takes a second value',
    plant: staysSuspended,
  },
  {
    ...ofServices,
    name: 'forgotten-retry',
    source: 'SVC20',
    what: 'a retry is saved without the link from the run that has failed',
    plant: withoutRetryLinks,
  },
  {
    ...ofServices,
    name: 'lost-handler',
    source: 'SVC21',
    what: "a failure is saved without its handler's run",
    plant: handlerInMemory,
  },
  {
    ...ofServices,
    name: 'dropped-result',
    source: 'SVC21',
    what: 'a DAG with onFailure keeps only the results that its edges need',
    plant: withStarts({ keepsOutcomes: undefined }),
  },
  {
    ...ofServices,
    name: 'moved-in-retry',
    source: 'EXIT4',
    what: 'a retry does not know which keys the runs before it have sent',
    plant: withStarts({ family: undefined }),
  },
  {
    ...ofServices,
    name: 'forgotten-place',
    source: 'SVC22',
    what: 'a new controller does not count the suspended runs of a limit',
    plant: withoutKeptPlaces,
  },
  {
    ...ofServices,
    name: 'lost-note',
    source: 'SVC6',
    what: "a start's note is only in the memory of its storage node",
    plant: withoutRecords('!note/main/start/'),
  },
  {
    ...ofServices,
    name: 'lost-change',
    source: 'SVC7',
    what: "a change's note is only in the memory of its storage node",
    plant: withoutRecords('!note/main/change/'),
  },
  {
    ...ofServices,
    name: 'forgotten-watch',
    source: 'SVC7',
    what: 'a storage node that is taken over watches no prefix',
    plant: withoutRecords('!watches/'),
  },
];
