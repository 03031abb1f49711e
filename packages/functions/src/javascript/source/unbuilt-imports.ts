/**
 * The check for sources that run without a build: those of lessons and rules, and those typed into the Lab.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import type { AnyNode } from 'acorn';
import { nodesOf, placeOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

/** The name in `import`, `import()` or `export … from`. */
export const importedBy = (node: AnyNode): string | undefined =>
  'source' in node && node.source ? textOf(node.source) : undefined;

/** Fails with `unsupported-module`. A `require` throws when it is reached. */
export function refuseImports({ program, javascript }: SourceModule): Result<undefined> {
  const node = /\b(?:import|from)\b/u.test(javascript)
    ? nodesOf(program).find((candidate) => importedBy(candidate) !== undefined)
    : undefined;
  if (node === undefined) return succeed(undefined);
  const module = importedBy(node);
  const detail = `${module} cannot be imported here. Only a function that is saved on a server can import.`;
  return fail({ type: 'unsupported-module', detail, module, ...placeOf(node) });
}
