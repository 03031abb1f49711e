/**
 * Loads the builder when the first source imports something, or at the first deploy.
 */
import type { FunctionBuilder, PackageSettings } from '@stormglass/functions/builder';
import { runProgram } from '@stormglass/node';
import { JailedNode } from './jailed-node.ts';

export type LoadBuilder = () => Promise<FunctionBuilder>;

export function builderLoaderOf(settings: PackageSettings): LoadBuilder {
  let loading: Promise<FunctionBuilder> | undefined;
  return () =>
    (loading ??= import('@stormglass/functions/builder').then(
      (loaded) =>
        new loaded.FunctionBuilder(settings, runProgram, new JailedNode(settings.isJailRequired)),
    ));
}
