/** The read rule and the special pictures load when they are opened. Most lessons on a phone open none. */
import { type ComponentType, useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';

interface Late<Module> {
  readonly module?: Module;
  readonly hasFailed?: boolean;
}

function latePart<Module>(importModule: () => Promise<Module>, noun: string) {
  const store = createStore<Late<Module>>(() => ({}));
  const load = (): Promise<void> =>
    importModule().then(
      (module) => store.setState({ module }),
      () => store.setState({ hasFailed: true }),
    );
  /** @param isMain it says so if the part cannot be loaded. The others stay empty */
  const componentOf = <Props extends object>(
    pick: (module: Module) => ComponentType<Props>,
    isMain = false,
  ) =>
    function Part(props: Props) {
      const { module, hasFailed = false } = useStore(store);
      useEffect(() => void load(), []);
      const Loaded = module && pick(module);
      if (Loaded !== undefined) return <Loaded {...props} />;
      if (!hasFailed) return <span aria-busy="true" />;
      // A browser does not ask again for a module that it has failed to get.
      return (
        isMain && (
          <p role="alert">
            {noun} needs the network.{' '}
            <TouchButton onClick={() => location.reload()}>Connect, and reload</TouchButton>
          </p>
        )
      );
    };
  return { load, componentOf };
}

const rule = latePart(() => import('./StoryRule.tsx'), 'The read rule');
const timing = latePart(() => import('./timing-parts.ts'), 'This picture');
const pictures = latePart(() => import('../pictures/index.ts'), 'This picture');

export const StoryRule = rule.componentOf((module) => module.StoryRule, true);
export const DecidingLine = rule.componentOf((module) => module.DecidingLine);
export const Timing = timing.componentOf((module) => module.Timing, true);
export const MeasuredBeside = timing.componentOf((module) => module.MeasuredBeside);
export const TimingDials = timing.componentOf((module) => module.TimingDials);
export const Architecture = pictures.componentOf((module) => module.Architecture, true);
export const Replicas = pictures.componentOf((module) => module.Replicas, true);
export const Laws = pictures.componentOf((module) => module.Laws, true);
export const Composition = pictures.componentOf((module) => module.Composition, true);
export const CompositionHeadline = pictures.componentOf((module) => module.CompositionHeadline);

export const loadLateParts = (): Promise<unknown> =>
  Promise.all([rule.load(), timing.load(), pictures.load()]);
