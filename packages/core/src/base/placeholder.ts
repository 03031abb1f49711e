/**
 * A function sees a placeholder, `secret-NAME--TAG`, instead of a secret's value. The tag signs the name and
 * the space, so nobody can forge the placeholder of a secret that the function has not requested.
 */
import type { SpaceId } from './space.ts';

export type PlaceholderOf = (space: SpaceId | undefined, name: string) => string;

/** The length of the tag, in hexadecimal digits. */
export const PLACEHOLDER_TAG_LENGTH = 32;
const PLACEHOLDER = /secret-((?:[A-Za-z0-9]|-[01]){1,64})--[0-9a-f]{32}/gu;

/** Uses only letters, digits and `-`, which URL, form and JSON encoding all leave unchanged. */
export const placeholderText = (name: string, tag: string): string =>
  `secret-${name.replaceAll('-', '-1').replaceAll('_', '-0')}--${tag}`;

const unescapedName = (name: string): string =>
  name.replaceAll(/-[01]/gu, (escape) => (escape === '-0' ? '_' : '-'));

/** For function hosts that run without a server, and so never send a request. */
export const unsignedPlaceholderOf: PlaceholderOf = (_space, name) =>
  placeholderText(name, '0'.repeat(PLACEHOLDER_TAG_LENGTH));

/** Replaces every substring that looks like a placeholder. `replace` must verify the tag. */
export const replacePlaceholders = (
  text: string,
  replace: (placeholder: string, name: string) => string,
): string =>
  text.replaceAll(PLACEHOLDER, (placeholder, name: string) =>
    replace(placeholder, unescapedName(name)),
  );

/**
 * The secret's name in the first placeholder of a string. The tag's last digits may be missing, as happens
 * after base64 decoding.
 */
export function secretNamedIn(text: string): string | undefined {
  const name = /secret-((?:[A-Za-z0-9]|-[01]){1,64})--[0-9a-f]{30}/u.exec(text)?.[1];
  return name === undefined ? undefined : unescapedName(name);
}
