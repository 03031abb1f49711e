/**
 * A function as its fork server gets it (stormglass/preparing.py).
 */
import { type FunctionDefinition, settingOf } from '@stormglass/core';
import { topLevelOf } from './top-level.ts';

/** Returns JSON text. */
export function loadOf(
  definition: FunctionDefinition,
  secretOf: (name: string) => string | undefined,
): string {
  const { name, source, memoryMb, files = {}, env = {} } = definition;
  const variables = Object.entries(env).map(([key, value]) => [
    key,
    typeof value === 'string' ? value : secretOf(value.$secret),
  ]);
  return JSON.stringify({
    name,
    source,
    memoryMb,
    files,
    blobs: Object.keys(definition.blobs ?? {}),
    env: Object.fromEntries(variables),
    form: definition.runsAs ?? 'ports',
    export: definition.entry?.exportName,
    annotations: settingOf(definition, 'annotations'),
    inexactValues: settingOf(definition, 'inexactValues'),
    usesCloud: definition.cloudPosition !== undefined,
    leadingImports: topLevelOf(source).leadingImports,
  });
}
