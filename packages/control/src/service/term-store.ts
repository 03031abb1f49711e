/**
 * A proxy for the controller's store. A machine creates its services before it becomes the controller.
 */
import { must } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';

/** @param held gives the store once the term has begun. Using it earlier is a bug. */
export function termStore(held: () => Store | undefined): Store {
  const store = (): Store => must(held(), "only the controller uses the controller's store");
  return {
    load: (key) => store().load(key),
    save: (entries, removed) => store().save(entries, removed),
    remove: (keys) => store().remove(keys),
    scan: (range) => store().scan(range),
    count: (prefix) => store().count(prefix),
    bytes: () => store().bytes(),
    reserve: (bytes, isBinding) => store().reserve?.(bytes, isBinding),
    close: () => store().close(),
  };
}
