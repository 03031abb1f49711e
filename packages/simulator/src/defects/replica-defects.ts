/**
 * Defects of an owner that takes its own value for the whole value of a replicated key.
 */
import type { MessageOf } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

/** The replicas' values never reach the owner by these requests. */
const withoutValues =
  (isAffected: (collect: MessageOf<'storage.collect'>) => boolean): Plant =>
  () => ({
    interceptStorage: (ports) => ({
      ports,
      receive: (message, pass) => {
        if (message.type !== 'storage.collect' || !isAffected(message)) pass(message);
        else
          ports.transport.send(message.from, {
            type: 'storage.replica-reply',
            request: message.request,
          });
      },
    }),
  });

export const replicaDefects: readonly Defect[] = [
  {
    name: 'no-collect',
    source: 'STO41',
    what: 'the owner answers a fetch without asking the replicas',
    level: 'causal',
    hasReplicas: true,
    plant: withoutValues(({ isRecall }) => !isRecall),
  },
  {
    name: 'no-recall',
    source: 'STO42',
    what: 'the owner takes a key back without what the replicas have not gossiped yet',
    level: 'lww',
    hasReplicas: true,
    plant: withoutValues(({ isRecall }) => isRecall),
  },
];
