/**
 * Maps over the dependency sets of a capsule. In a register, each write has its own.
 */
import type { Dependencies } from '../clock/dependencies.ts';
import type { Capsule, RegisterCapsule } from './capsule.ts';

/**
 * @param change called for each set, in the order of `dependencyPlacesOf`
 * @returns the capsule itself if `change` replaced no set
 */
export function withDependencies(
  capsule: Capsule,
  change: (dependencies: Dependencies) => Dependencies,
): Capsule {
  const changed = changedAlone(capsule, change);
  const { tombstones } = capsule;
  if (tombstones === undefined) return changed;
  const after = tombstones.map((tombstone) => changedAlone(tombstone, change));
  const isSame = changed === capsule && after.every((one, index) => one === tombstones[index]);
  return isSame ? capsule : { ...changed, tombstones: after };
}

function changedAlone(
  capsule: Capsule,
  change: (dependencies: Dependencies) => Dependencies,
): Capsule {
  if (capsule.kind === 'register') return registerWith(capsule, change);
  const dependencies = change(capsule.dependencies);
  return dependencies === capsule.dependencies ? capsule : { ...capsule, dependencies };
}

function registerWith(
  capsule: RegisterCapsule,
  change: (dependencies: Dependencies) => Dependencies,
): RegisterCapsule {
  let isChanged = false;
  const writes = capsule.writes.map((write) => {
    const dependencies = change(write.dependencies);
    if (dependencies === write.dependencies) return write;
    isChanged = true;
    return { ...write, dependencies };
  });
  return isChanged ? { kind: 'register', writes } : capsule;
}
