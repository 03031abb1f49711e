/**
 * A function as its fork server gets it (stormglass/preparing.py).
 */
import { type FunctionDefinition, ownMemberOf } from '@stormglass/core';
import { migrateDefinition } from '@stormglass/migrations';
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
    // A worker does not decode what it is sent, and may be lent to a server of the last release.
    annotations: ownMemberOf(migrateDefinition(definition), 'annotations'),
    usesCloud: definition.cloudPosition !== undefined,
    leadingImports: topLevelOf(source).leadingImports,
  });
}
