/**
 * The text that a function has in place of a secret: `secret-NAME--TAG`. The tag signs the name and the
 * space, so nobody can make the placeholder of a secret that the function has not asked for.
 */
import type { SpaceId } from './space.ts';

export type PlaceholderOf = (space: SpaceId | undefined, name: string) => string;

/** In hexadecimal digits. */
export const PLACEHOLDER_TAG_LENGTH = 32;
const PLACEHOLDER = /secret-((?:[A-Za-z0-9]|-[01]){1,64})--[0-9a-f]{32}/gu;

/** Only letters, digits and `-`, which no encoding of URLs, forms or JSON changes. */
export const placeholderText = (name: string, tag: string): string =>
  `secret-${name.replaceAll('-', '-1').replaceAll('_', '-0')}--${tag}`;

const unescapedName = (name: string): string =>
  name.replaceAll(/-[01]/gu, (escape) => (escape === '-0' ? '_' : '-'));

/** For hosts without a server, where nothing is sent. */
export const unsignedPlaceholderOf: PlaceholderOf = (_space, name) =>
  placeholderText(name, '0'.repeat(PLACEHOLDER_TAG_LENGTH));

/** Replaces each text that has the form of a placeholder. `replace` has to check its tag. */
export const replacePlaceholders = (
  text: string,
  replace: (placeholder: string, name: string) => string,
): string =>
  text.replaceAll(PLACEHOLDER, (placeholder, name: string) =>
    replace(placeholder, unescapedName(name)),
  );

/** The name in the first placeholder of a string. Its last digits may be lost, as by decoding base64. */
export function secretNamedIn(text: string): string | undefined {
  const name = /secret-((?:[A-Za-z0-9]|-[01]){1,64})--[0-9a-f]{30}/u.exec(text)?.[1];
  return name === undefined ? undefined : unescapedName(name);
}
