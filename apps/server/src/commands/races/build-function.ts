/**
 * Checks and builds a function of a folder as a deploy does, for the Lab. It needs no catalog, since the
 * function has no earlier version.
 */
import { succeed } from '@stormglass/core';
import type { PackageSettings } from '@stormglass/functions/builder';
import { planFunction } from '@stormglass/functions/source';
import type { BuildFunction } from '@stormglass/lab/answer-races';
import type { LoadBuilder } from '../../adapters/functions/load-builder.ts';

export function functionBuilderOf(settings: PackageSettings): BuildFunction {
  let loading: Promise<LoadBuilder> | undefined;
  // Most functions import nothing, and loading the builder would double the command's start.
  const loadBuilder = async () => {
    loading ??= import('../../adapters/functions/load-builder.ts').then(({ builderLoaderOf }) =>
      builderLoaderOf(settings),
    );
    return (await loading)();
  };
  return async (body) => {
    const { onFailure, packages: ranges, project } = body;
    const planned = planFunction({ ...body, version: 0, isUnchecked: true });
    if (!planned.ok) return planned;
    const { definition, plan } = planned.value;
    const parameters = definition.parameters.map(({ name }) => name);
    const built = { ...definition, parameters, onFailure, project };
    if (plan === undefined) return succeed(built);
    const { wantedBy } = await import('@stormglass/functions/packages');
    const wanted = wantedBy(plan, { ranges, pins: undefined, project, isDeploy: true });
    if (!wanted.ok) return wanted;
    const made = await (await loadBuilder()).build(plan, wanted.value.packages, true);
    return made.ok ? succeed({ ...built, artifact: made.value.artifact }) : made;
  };
}
