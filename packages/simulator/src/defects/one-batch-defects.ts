/**
 * Defects of the commit that one machine makes in one batch.
 */
import { must } from '@stormglass/core';
import {
  JOURNAL_PREFIX,
  type RoleMessage,
  storageAddress,
  type StoreGroup,
} from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

const withSave =
  (saveOf: (stores: StoreGroup) => StoreGroup['save']): Plant =>
  () => ({
    server: (options, create) => {
      const group = options.storeGroup;
      return create({
        ...options,
        storeGroup: group && { hasRoom: () => true, save: saveOf(group) },
      });
    },
  });

/** Leaves out the conditions or the reads of all nodes but the coordinator. */
const withOnlyOwn =
  (field: 'conditions' | 'reads'): Plant =>
  () => ({
    server: (options, create) => {
      const { ports } = options;
      const ring = must(options.ring, 'The simulator has the ring');
      const send = (to: string, message: RoleMessage): void => {
        if (message.type !== 'storage.commit' || message[field] === undefined)
          return ports.transport.send(to, message);
        const own = [...message[field]].filter(
          ([key]) => storageAddress(ring.ownerOf('user', key)) === to,
        );
        return ports.transport.send(to, { ...message, [field]: new Map<string, unknown>(own) });
      };
      return create({ ...options, ports: { ...ports, transport: { send } } });
    },
  });

const onOneMachine = { source: 'ADR 40', sharesMachine: true } as const;

export const oneBatchDefects: readonly Defect[] = [
  {
    ...onOneMachine,
    name: 'torn-batch',
    what: 'the nodes of a machine save their shares of a commit one after another',
    level: 'lww',
    plant: withSave((stores) => async (parts) => {
      for (const part of parts) await stores.save([part]);
    }),
  },
  {
    ...onOneMachine,
    name: 'unsaved-batch',
    what: 'a commit in one batch is answered before it is saved',
    level: 'lww',
    plant: withSave((stores) => async (parts) => void stores.save(parts)),
  },
  {
    ...onOneMachine,
    name: 'unchecked-share',
    what: 'a commit in one batch checks only the conditions of its coordinator',
    level: 'serializable',
    hasTransactions: true,
    plant: withOnlyOwn('conditions'),
  },
  {
    ...onOneMachine,
    name: 'unvalidated-share',
    what: 'a commit in one batch validates only the reads of its coordinator',
    level: 'serializable',
    hasTransactions: true,
    plant: withOnlyOwn('reads'),
  },
  {
    ...onOneMachine,
    name: 'forgotten-journal',
    what: 'a start does not replay the journal',
    level: 'lww',
    plant: () => ({
      store: (store) => ({
        load: (key) => store.load(key),
        scan: async (range) => (range.prefix === JOURNAL_PREFIX ? [] : store.scan(range)),
        count: (prefix) => store.count(prefix),
        save: (entries, removed) => store.save(entries, removed),
        remove: (keys) => store.remove(keys),
        bytes: () => store.bytes(),
        close: () => store.close(),
      }),
    }),
  },
];
