/**
 * An owner's values, as its replicated keys see them.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  joinCopies,
  type Key,
  withoutBase,
} from '@stormglass/core';
import type { WriteAdmission } from '../admission/write-admission.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { OwnedValues } from './replicated-key.ts';

export function ownedValuesOf(
  values: NodeValues,
  admission: WriteAdmission,
  pruned: (capsule: Capsule) => Capsule,
): OwnedValues {
  const { durable, groupCommit, heldOf } = values;
  const inMemory = (key: Key): CapsuleOrAbsent | undefined => durable.get(storeKeyOf('user', key));
  return {
    withLoaded: (key, then) => durable.withLoaded([storeKeyOf('user', key)], then),
    isLoaded: (key) => inMemory(key) !== undefined,
    durable: (key) => {
      const found = inMemory(key);
      return found === 'absent' ? undefined : found;
    },
    newest: heldOf,
    promised: (key) => admission.promisedOf(key),
    join: (key, value, done) => {
      const held = heldOf(key);
      const after = withoutBase(joinCopies(held && pruned(held), value));
      // A replica acknowledged these writes at some earlier time, which the owner does not know.
      values.noteChange(key, -Infinity);
      groupCommit.save([[storeKeyOf('user', key), after]], [], done);
    },
  };
}
