// Parses a module for its imports: static imports, re-exports, and `import()` of a literal.
import { parseSync } from 'oxc-parser';

export interface ModuleImport {
  readonly specifier: string;
  /** It names only types, so it couples the files but loads nothing. */
  readonly isType: boolean;
}

/** The imports in the order they stand. */
export function moduleImports(path: string, text: string): ModuleImport[] {
  const { module } = parseSync(path, text);
  const found: (ModuleImport & { readonly start: number })[] = [];
  for (const { start, moduleRequest, entries } of module.staticImports) {
    const isType = entries.length > 0 && entries.every((entry) => entry.isType);
    found.push({ start, specifier: moduleRequest.value, isType });
  }
  for (const { entries } of module.staticExports) {
    for (const { start, moduleRequest, isType } of entries) {
      if (moduleRequest) found.push({ start, specifier: moduleRequest.value, isType });
    }
  }
  for (const { start, moduleRequest } of module.dynamicImports) {
    const literal = /^(['"`])(?<specifier>[^'"`$]+)\1$/u.exec(
      text.slice(moduleRequest.start, moduleRequest.end),
    );
    const specifier = literal?.groups?.['specifier'];
    if (specifier !== undefined) found.push({ start, specifier, isType: false });
  }
  return found.toSorted((a, b) => a.start - b.start);
}
