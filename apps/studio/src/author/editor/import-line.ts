/**
 * Adds the import of a package to a source, in the source's own style. Pure.
 */
const SPECIFIER = /^(?:@[\w~-][\w.~-]*\/)?[a-z\d][\w.~/-]*$/iu;

/** `undefined` if this is not the name of a package. */
export function withImport(source: string, specifier: string): string | undefined {
  if (!SPECIFIER.test(specifier)) return undefined;
  const name = (specifier.split('/').findLast((step) => step !== '') ?? '')
    .replaceAll(/\W+(\w?)/gu, (_, first: string) => first.toUpperCase())
    .replace(/^\d/u, '_$&');
  const line = /^\s*(?:import|export)\b/mu.test(source)
    ? `import * as ${name} from '${specifier}';`
    : `const ${name} = require('${specifier}');`;
  // These two count only at the very beginning.
  return source.replace(
    /^(?:#!.*\n)?(?:\s*['"]use strict['"];?\n)?/u,
    (head) => `${head}${line}\n`,
  );
}
