import { type ComponentType, lazy } from 'react';

/** React's `lazy` for a component that is not its module's default export. */
export const lazyComponent = <Props extends object>(load: () => Promise<ComponentType<Props>>) =>
  lazy(async () => ({ default: await load() }));
