/**
 * Ends a watch when a key changes on which its permission may rest (docs/guides/streams.md#watching-keys).
 */
import { groundTagOf, LISTED_TAG } from '@stormglass/core';
import type { KeyState } from '@stormglass/runtime';

/** All watches of a key get the same object for a state. */
const tags = new WeakMap<KeyState, string>();

function tagOf(state: KeyState): string {
  const tag = tags.get(state) ?? groundTagOf(state.value);
  tags.set(state, tag);
  return tag;
}

/**
 * Any change of a key that the run has only read ends the watch. A key that it has also written, or that it
 * watches, is expected to change, so only its deletion does. The same holds for one that it has only listed.
 */
export function groundsListener(
  grounds: ReadonlyMap<string, string | null>,
  watched: readonly string[],
  end: () => void,
) {
  const hadValue = new Set(grounds.keys().filter((key) => Boolean(grounds.get(key))));
  const onState = (state: KeyState): void => {
    const { key, value } = state;
    const read = grounds.get(key);
    const mayChange = read === null || read === LISTED_TAG || watched.includes(key);
    if (mayChange ? value === undefined && hadValue.has(key) : tagOf(state) !== read) end();
    if (value !== undefined) hadValue.add(key);
  };
  return { onState, onFailure: end };
}
