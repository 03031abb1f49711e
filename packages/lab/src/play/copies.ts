/**
 * The copies of keys in caches, on replicas and in messages, for the Lab's picture.
 */
import { toVersionVector, valuePreviewOf } from '@stormglass/contract';
import type { LabChoice, LabCopy } from '@stormglass/contract/lab';
import { type CapsuleOrAbsent, isDeleted, type Key, siblingsOf, versionOf } from '@stormglass/core';
import { updatesIn } from '@stormglass/simulator';
import type { Stage } from './stage.ts';

function copyOf(place: string, key: Key, capsule: CapsuleOrAbsent): LabCopy {
  const version = toVersionVector(versionOf(capsule));
  if (capsule === 'absent' || isDeleted(capsule)) return { place, key, version, siblings: 0 };
  const siblings = capsule.kind === 'register' ? siblingsOf(capsule).length : 1;
  return { place, key, version, siblings, preview: valuePreviewOf(capsule) };
}

/** The caches' copies of the keys that they began with or that a run has touched, and all replicas. */
export function copiesOf({ cluster, program, recorder }: Stage): LabCopy[] {
  const touched = recorder.accesses.map(({ key }) => key);
  const cached = cluster.liveWorkers().flatMap((worker) =>
    [...new Set([...(program.data.cached.get(worker)?.keys() ?? []), ...touched])].flatMap(
      (key) => {
        const capsule = cluster.cached(worker, key);
        return capsule === undefined ? [] : copyOf(worker, key, capsule);
      },
    ),
  );
  const replicas = [...program.replicas.keys()].flatMap((key) => [
    copyOf(program.ring.ownerOf('user', key), key, cluster.owned(key) ?? 'absent'),
    ...Array.from(cluster.replicated(key), ([node, capsule]) => copyOf(node, key, capsule)),
  ]);
  return [...cached, ...replicas];
}

/** Adds the copies that an update brings. */
export function withCargo({ gate }: Stage, choice: LabChoice, isHeld: boolean): LabChoice {
  if (choice.move.kind !== 'push') return choice;
  const { worker } = choice.move;
  const gated = gate.find(choice.move).find((one) => one.isHeld === isHeld);
  const updates = gated === undefined ? [] : updatesIn(gated.envelope.message);
  return { ...choice, cargo: updates.map(([key, capsule]) => copyOf(worker, key, capsule)) };
}
