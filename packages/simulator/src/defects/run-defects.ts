/**
 * Defects of waits, notes and the queue, which the default sweep has to find on a single server.
 */
import { isRecord, termStore } from '@stormglass/control';
import { type Key, segmentOfId } from '@stormglass/core';
import {
  acceptedIdentity,
  isNoteId,
  parseAddress,
  plainDataCodec,
  type RoleMessage,
  type ServerRoles,
  type StoreEntry,
} from '@stormglass/runtime';
import type { Plant, Planted } from '../cluster/planted.ts';
import { isServiceRun } from '../schedule/service-steps.ts';
import type { Defect } from './defect.ts';

/** Changes each message that a role of the server sends. */
const withSent = (change: (message: RoleMessage, roles: ServerRoles) => RoleMessage): Planted => ({
  server: (options, create) => {
    const { ports } = options;
    const send: typeof ports.transport.send = (to, message) =>
      ports.transport.send(to, change(message, roles));
    const roles = create({ ...options, ports: { ...ports, transport: { send } } });
    return roles;
  },
});

const discardsEarly: Plant = () =>
  withSent((message, { client }) => {
    if (message.type === 'invoked' && isServiceRun(message.invocation))
      client.discardAnswer(acceptedIdentity(message.invocation).key);
    return message;
  });

function withoutKept(entry: StoreEntry): StoreEntry {
  if (!entry.key.startsWith('suspended/') && !entry.key.startsWith('accepted/')) return entry;
  const codec = plainDataCodec((value) => value);
  const run = codec.decode(entry.bytes);
  const waiting = isRecord(run) ? run['waiting'] : undefined;
  if (!isRecord(run) || !isRecord(waiting) || Number(waiting['segment']) < 3) return entry;
  return { ...entry, bytes: codec.encode({ ...run, waiting: { ...waiting, kept: new Map() } }) };
}

const forgetsKept: Plant = () => ({
  controllerStore: (store) => ({
    ...termStore(() => store),
    save: (entries, removed) => store.save(entries.map(withoutKept), removed),
  }),
});

const withoutToken: Plant = () =>
  withSent((message) =>
    message.type === 'scheduler.invoke' &&
    isServiceRun(message.invocation) &&
    segmentOfId(message.invocation).segment > 1
      ? { ...message, sessionToken: undefined, isTokenBinding: undefined }
      : message,
  );

const withoutSecondPhaseNotes: Plant = () => {
  const silent = new Set<Key>();
  return withSent((message) => {
    if (message.type === 'storage.merge' && parseAddress(message.from).role === 'storage')
      for (const [key] of message.writes) silent.add(key);
    if (message.type !== 'storage.notes-result') return message;
    const notes = message.notes.filter((note) => note.kind !== 'change' || !silent.has(note.key));
    return { ...message, notes };
  });
};

/** The end of a wait no longer names the note, so one that comes again is not recognised. */
const forgetsSignals: Plant = () => {
  const codec = plainDataCodec((value) => value);
  const isOfSignal = ({ key, bytes }: StoreEntry): boolean =>
    key.startsWith('wait-end/') && JSON.stringify(codec.decode(bytes)).includes('"key":"signal');
  return {
    controllerStore: (store) => ({
      ...termStore(() => store),
      save: (entries, removed) =>
        store.save(
          entries.filter((entry) => !isOfSignal(entry)),
          removed,
        ),
    }),
  };
};

const withoutCancellations: Plant = () =>
  withSent((message) =>
    message.type === 'storage.commit' && message.idempotentResult !== undefined
      ? {
          ...message,
          starts: message.starts?.filter((note) => note.kind === 'start' || note.resume),
        }
      : message,
  );

const withoutCheckpointRecords: Plant = () =>
  withSent((message) =>
    message.type === 'storage.commit' &&
    message.writes.length > 0 &&
    message.idempotentResult?.answer.checkpoint !== undefined
      ? { ...message, idempotentResult: undefined }
      : message,
  );

const withoutRecordsOfNotes: Plant = () =>
  withSent((message) =>
    message.type === 'scheduler.invoke' && isNoteId(message.invocation)
      ? { ...message, savesCheckpoint: true }
      : message,
  );

const ofSweep = { level: 'lww', hasServices: true } as const;

export const runDefects: readonly Defect[] = [
  {
    ...ofSweep,
    name: 'early-discard',
    source: 'SVC1',
    what: "a single server discards a run's answer while its record is still in the queue",
    plant: discardsEarly,
  },
  {
    ...ofSweep,
    name: 'unrecorded-writes',
    source: 'WAIT8',
    what: 'a segment that has written gets no record either, if it ends at a wait',
    plant: withoutCheckpointRecords,
  },
  {
    ...ofSweep,
    name: 'unrecorded-note',
    source: 'WAIT8',
    what: "a read-only first segment gets no record, although its run's note may come again",
    plant: withoutRecordsOfNotes,
  },
  {
    ...ofSweep,
    name: 'forgotten-value',
    source: 'SVC10',
    what: 'from the second checkpoint on, the values that have come early are not saved',
    plant: forgetsKept,
  },
  {
    ...ofSweep,
    name: 'segment-without-token',
    source: 'SVC9',
    what: 'a segment does not continue the session of the one before',
    plant: withoutToken,
  },
  {
    ...ofSweep,
    name: 'doubled-signal',
    source: 'SIG1',
    what: 'a resume whose note comes twice is not recognised',
    isRare: true,
    plant: forgetsSignals,
  },
  {
    ...ofSweep,
    name: 'lost-cancellation',
    source: 'SIG1',
    what: "an accepted run's commit lacks its cancellations",
    plant: withoutCancellations,
  },
  {
    ...ofSweep,
    name: 'silent-second-phase',
    source: 'SVC7',
    what: 'a commit in two phases leaves no note of its changes',
    plant: withoutSecondPhaseNotes,
  },
];
