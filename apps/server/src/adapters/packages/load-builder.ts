/**
 * Loads the builder when the first source imports something, or at the first deploy.
 */
import type { FunctionBuilder } from './function-builder.ts';
import type { PackageSettings } from './package-store.ts';

export type LoadBuilder = () => Promise<FunctionBuilder>;

export function builderLoaderOf(settings: PackageSettings): LoadBuilder {
  let loading: Promise<FunctionBuilder> | undefined;
  return () =>
    (loading ??= import('./function-builder.ts').then(
      (loaded) => new loaded.FunctionBuilder(settings),
    ));
}
