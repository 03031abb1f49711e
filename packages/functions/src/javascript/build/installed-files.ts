/**
 * A cache of facts about installed files. Those never change, so the builds of one process share it.
 */
import { readFileSync } from 'node:fs';
import type { PartialResolvedId } from 'rolldown';
import { parseSync } from 'rolldown/utils';
import { needsMachineCode } from './machine-code.ts';

function isScript(path: string): boolean {
  if (!path.endsWith('.js')) return false;
  const code = readFileSync(path, 'utf8');
  return (
    !/\b(?:import|export)\b/u.test(code) ||
    !parseSync(path, code, { sourceType: 'unambiguous' }).module.hasModuleSyntax
  );
}

function remembering<T>(compute: (key: string) => T): (key: string) => T {
  const known = new Map<string, { readonly value: T }>();
  return (key) => {
    const entry = known.get(key) ?? { value: compute(key) };
    known.set(key, entry);
    return entry.value;
  };
}

export class InstalledFiles {
  readonly isScript = remembering(isScript);
  readonly needsMachineCode = remembering(needsMachineCode);
  readonly #resolved = new Map<string, PartialResolvedId | null>();

  /** Calls `resolve` unless an earlier call has found what this import means. */
  async resolved(
    kind: string,
    specifier: string,
    importer: string,
    resolve: () => Promise<PartialResolvedId | null>,
  ): Promise<PartialResolvedId | null> {
    const key = `${kind}\0${specifier}\0${importer}`;
    const known = this.#resolved.get(key);
    if (known !== undefined) return known;
    const found = await resolve();
    this.#resolved.set(key, found);
    return found;
  }
}
