/**
 * The code of an example's functions, as delivered and with a prefix before its keys.
 */
import { readFileSync } from 'node:fs';
import { type ExampleDefinition, functionName } from './example-definition.ts';

const sources = new WeakMap<ExampleDefinition, ReadonlyMap<string, string>>();

/** Function name → source. The files are small, and are read once. */
export function sourcesOf(example: ExampleDefinition): ReadonlyMap<string, string> {
  const read = (file: string) =>
    readFileSync(new URL(`${example.id}/${file}`, import.meta.url), 'utf8');
  const found =
    sources.get(example) ??
    new Map(example.functionFiles.map((file) => [functionName(file), read(file)]));
  sources.set(example, found);
  return found;
}

/** The examples begin each key with a template literal that begins with one of their `keyFamilies`. */
export const withKeyPrefix = (example: ExampleDefinition, source: string, prefix: string): string =>
  example.keyFamilies.reduce(
    (text, family) => text.replaceAll(`\`${family}`, `\`${prefix}${family}`),
    source,
  );

/** The key prefixes in the order in which an installation tries them: none, `example:`, `example-2:` … */
export const keyPrefixAt = (index: number): string =>
  ['', 'example:'][index] ?? `example-${index}:`;

/** The key prefix with which this function of the example was installed; `undefined` for any other code. */
export function keyPrefixOf(
  example: ExampleDefinition,
  { name, source }: { readonly name: string; readonly source: string },
): string | undefined {
  const delivered = sourcesOf(example).get(name.replace(/-\d+$/u, ''));
  if (delivered === undefined) return undefined;
  const prefix = /(?<=`)example(?:-\d+)?:/u.exec(source)?.[0] ?? '';
  return withKeyPrefix(example, delivered, prefix) === source ? prefix : undefined;
}
