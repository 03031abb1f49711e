/**
 * Defects of indexes and of the validation of ranges (docs/internals/protocol.md#queries).
 */
import { clocksEqual, isRangeName, type VectorClock } from '@stormglass/core';
import type { MessageOf, Ports, RoleMessage, Store, StoreEntry } from '@stormglass/runtime';
import type { Interceptor, Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

type InterceptStorage = NonNullable<Planted['interceptStorage']>;
type Scan = MessageOf<'storage.scan'>;

/** A scan waits for prepared writes, and so for the commit that is being validated. */
const REPEAT_MS_MAX = 5;

const isEntry = (key: string): boolean => key.startsWith('!index/');

/** A range counts as unchanged if its scan finds the same once more. */
const comparingPages: InterceptStorage = (ports, { address }) => {
  const scans = new Map<string, Scan>();
  const answered: { scan: Scan; version: VectorClock; page: string }[] = [];
  const repeats = new Map<number, (page: string) => void>();
  // The node's own requests have positive numbers.
  let request = 0;
  const send: Ports['transport']['send'] = (to, message) => {
    if (message.type !== 'storage.scan-result' || message.found === undefined)
      return ports.transport.send(to, message);
    const { version, positions, count } = message.found;
    const page = JSON.stringify([positions, count]);
    if (message.request < 0) return repeats.get(message.request)?.(page);
    const scan = scans.get(`${to} ${message.request}`);
    if (scan && version) answered.push({ scan, version, page });
    return ports.transport.send(to, message);
  };
  const receive: Interceptor['receive'] = (message, pass) => {
    if (message.type === 'storage.scan') scans.set(`${message.from} ${message.request}`, message);
    if (message.type !== 'storage.validate') return pass(message);
    const [name, version] = [...message.reads].find(([key]) => isRangeName(key)) ?? [];
    const [first, ...others] = answered.filter(
      (one) => version && clocksEqual(one.version, version),
    );
    // The version must tell which scan to repeat.
    const isOther = ({ scan }: { scan: Scan }): boolean =>
      scan.positions?.options !== first?.scan.positions?.options;
    if (first === undefined || others.some(isOther)) return pass(message);
    request -= 1;
    const own = request;
    const end = (page: string): void => {
      if (!repeats.delete(own)) return;
      const reads = new Map(
        [...message.reads].filter(([key]) => key !== name || page !== first.page),
      );
      ports.timers.atTurnEnd(() => pass({ ...message, reads }));
    };
    repeats.set(own, end);
    ports.timers.after(REPEAT_MS_MAX, () => end(''));
    return pass({ ...first.scan, from: address, request: own });
  };
  return { ports: { ...ports, transport: { send } }, receive };
};

/** Grants a second round that has failed on a prepared write into a range. */
const overlookingPrepared: InterceptStorage = (ports) => {
  const granted = (message: RoleMessage): RoleMessage => {
    if (message.type !== 'storage.write-result') return message;
    const { failure } = message;
    const isOfRange =
      failure !== undefined && 'rangeLocks' in failure && failure.rangeLocks !== undefined;
    return isOfRange && failure.because === 'prepared'
      ? { ...message, failure: undefined }
      : message;
  };
  const send: Ports['transport']['send'] = (to, one) => ports.transport.send(to, granted(one));
  return { ports: { ...ports, transport: { send } }, receive: (message, pass) => pass(message) };
};

/** A step of a build saves the entries of the values that it has read, though writes have removed them. */
function buildingFromStale(store: Store): Store {
  let removedSince: string[] = [];
  return {
    ...methodsOf(store),
    scan: (range) => {
      if (range.prefix.startsWith('user/') && range.isKeysOnly !== true) removedSince = [];
      return store.scan(range);
    },
    save: (entries, removed = []) => {
      const isOfIndexes = entries.some(({ key }) => key.startsWith('!indexes/'));
      const stale = isOfIndexes ? removedSince.splice(0) : [];
      if (!isOfIndexes) removedSince.push(...removed.filter(isEntry));
      return store.save(
        [...entries, ...stale.map((key) => ({ key, bytes: new Uint8Array() }))],
        removed,
      );
    },
  };
}

/** The entries of a batch follow in a save of their own, for which nobody waits. */
function savingEntriesLate(store: Store): Store {
  const isOfEntry = ({ key }: StoreEntry): boolean => isEntry(key);
  return {
    ...methodsOf(store),
    save: async (entries, removed = []) => {
      await store.save(
        entries.filter((entry) => !isOfEntry(entry)),
        removed.filter((key) => !isEntry(key)),
      );
      if (entries.some(isOfEntry) || removed.some(isEntry))
        store.save(entries.filter(isOfEntry), removed.filter(isEntry)).catch(() => undefined);
    },
  };
}

const methodsOf = (store: Store): Store => ({
  load: (key) => store.load(key),
  save: (entries, removed) => store.save(entries, removed),
  remove: (keys) => store.remove(keys),
  scan: (range) => store.scan(range),
  count: (prefix) => store.count(prefix),
  bytes: () => store.bytes(),
  close: () => store.close(),
});

const common = { source: 'ADR 45', hasQueries: true } as const;

export const queryDefects: readonly Defect[] = [
  {
    ...common,
    name: 'comparing-pages',
    what: 'a range is validated by scanning it again',
    level: 'serializable',
    plant: () => ({ interceptStorage: comparingPages }),
  },
  {
    ...common,
    name: 'prepared-phantom',
    what: 'the validation of a range ignores prepared writes',
    level: 'serializable',
    plant: () => ({ interceptStorage: overlookingPrepared }),
  },
  {
    ...common,
    name: 'built-from-stale-value',
    what: 'a build saves the entry of a value that has been replaced since it was read',
    level: 'lww',
    plant: () => ({ store: buildingFromStale }),
  },
  {
    ...common,
    name: 'entries-a-batch-late',
    what: 'entries are saved after the batch of their value',
    level: 'lww',
    plant: () => ({ store: savingEntriesLate }),
  },
];
