/**
 * Code that the first render does without, but that has to be there before it is needed. `lazy` would load it
 * only then, and a failed load would take down the surrounding panel.
 */
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { whileBusy } from './busy.ts';

/**
 * Returns a hook for the module, which is `undefined` until it has loaded. Loading begins when a component
 * with the hook mounts and wants it, and after a failure when the next one does.
 */
export function deferredModule<Module>(
  load: () => Promise<Module>,
): (isWanted?: boolean) => Module | undefined {
  const store = createStore<{ readonly module?: Module }>(() => ({}));
  let loading: Promise<void> | undefined;
  return function useModule(isWanted = true) {
    useEffect(() => {
      if (!isWanted) return;
      loading ??= whileBusy(load()).then(
        (module) => store.setState({ module }),
        () => (loading = undefined),
      );
    }, [isWanted]);
    return useStore(store, ({ module }) => module);
  };
}
