/**
 * Defects of the early release of locks (docs/internals/commits.md#hot-keys).
 */
import { formatClock, type Key, type VectorClock, versionOf } from '@stormglass/core';
import { parseAddress, type Ports, type RoleMessage } from '@stormglass/runtime';
import type { Interceptor, Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

interface Node {
  readonly ports: Ports;
  readonly address: string;
  /** Whether any node has answered a lock with this version before it was durable. */
  readonly isEarly: (key: Key, version: VectorClock) => boolean;
}

const nameOf = (key: Key, version: VectorClock): string => `${key} ${formatClock(version)}`;

const knowingEarlyValues =
  (receiveAt: (node: Node) => Interceptor['receive']): Plant =>
  () => {
    const early = new Set<string>();
    const isEarly: Node['isEarly'] = (key, version) => early.has(nameOf(key, version));
    return {
      interceptStorage: (ports, { address }) => {
        const send = (to: string, message: RoleMessage): void => {
          const values = message.type === 'storage.write-result' ? message.early : undefined;
          for (const [key, { capsule }] of values ?? []) early.add(nameOf(key, versionOf(capsule)));
          ports.transport.send(to, message);
        };
        return {
          ports: { ...ports, transport: { send } },
          receive: receiveAt({ ports, address, isEarly }),
        };
      },
    };
  };

const answeringAtOnce = knowingEarlyValues(({ ports, address, isEarly }) => (message, pass) => {
  const isOfRun =
    message.type === 'storage.validate' && parseAddress(message.from).role !== 'storage';
  if (isOfRun && message.reads.entries().every(([key, version]) => isEarly(key, version))) {
    const { from, request } = message;
    ports.transport.send(from, {
      type: 'storage.write-result',
      request,
      from: address,
      versions: [],
    });
  } else pass(message);
});

const trustingLocks = knowingEarlyValues(({ isEarly }) => (message, pass) => {
  if (message.type !== 'storage.commit' || message.conditions === undefined) return pass(message);
  const conditions = Array.from(message.conditions, ([key, condition]) => {
    const { ifVersion, ...unversioned } = condition;
    return [key, ifVersion && isEarly(key, ifVersion) ? unversioned : condition] as const;
  });
  return pass({ ...message, conditions: new Map(conditions) });
});

const ofHotQueues = { source: 'ADR 49', level: 'lww', hasHotQueues: true } as const;

export const earlyReadDefects: readonly Defect[] = [
  {
    ...ofHotQueues,
    name: 'answer-before-save',
    what: 'a run that commits nothing is answered before the value that it has read is durable',
    plant: answeringAtOnce,
  },
  {
    ...ofHotQueues,
    name: 'commit-on-lost-value',
    what: 'a commit passes although the value that it has read early is lost',
    plant: trustingLocks,
  },
];
