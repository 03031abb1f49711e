/**
 * The part of a store whose keys begin with a prefix, as a store of its own.
 */
import type { Store } from '@stormglass/runtime';

/**
 * Size and free space are those of the whole store. Closing the returned store leaves the whole store open.
 */
export function prefixedStore(store: Store, prefix: string): Store {
  const outer = (key: string): string => prefix + key;
  const inner = (key: string): string => key.slice(prefix.length);
  return {
    load: (key) => store.load(outer(key)),
    save: (entries, removed) =>
      store.save(
        entries.map(({ key, bytes }) => ({ key: outer(key), bytes })),
        removed?.map(outer),
      ),
    remove: (keys) => store.remove(keys.map(outer)),
    scan: async ({ after, from, before, isKnown, onDamaged, ...range }) => {
      const entries = await store.scan({
        ...range,
        prefix: outer(range.prefix),
        after: after === undefined ? undefined : outer(after),
        from: from === undefined ? undefined : outer(from),
        before: before === undefined ? undefined : outer(before),
        isKnown: isKnown && ((key) => isKnown(inner(key))),
        onDamaged: onDamaged && ((key) => onDamaged(inner(key))),
      });
      return entries.map(({ key, bytes }) => ({ key: inner(key), bytes }));
    },
    count: (start) => store.count(outer(start)),
    bytes: () => store.bytes(),
    reserve: (bytes, isBinding) => store.reserve?.(bytes, isBinding),
    close: () => Promise.resolve(),
  };
}
