/**
 * Spaces and qualified names. Between the gateway and the function, a key carries its space in its name, so
 * caches, sessions and commits keep spaces apart without knowing them
 * (docs/internals/adr/0020-spaces-in-names.md).
 */
import type { Failure } from './failure.ts';
import { KEY_LENGTH_MAX } from './ids.ts';

/** A set of functions, DAGs and keys that no other space can reach; matches {@link SPACE_PATTERN}. */
export type SpaceId = string;

/** The space without limits. Messages and events that name no space mean this one. */
export const MAIN_SPACE: SpaceId = 'main';
const SPACE_LENGTH_MAX = 64;
const SPACE_PATTERN = /^[A-Za-z0-9_][A-Za-z0-9_-]{0,63}$/u;
export const isSpaceId = (text: string): boolean => SPACE_PATTERN.test(text);

/** A Unicode noncharacter that delimits the space id on both sides in a qualified name. */
const MARK_CODE = 0xfd_d0;
const MARK = String.fromCharCode(MARK_CODE);

export const QUALIFIED_KEY_LENGTH_MAX = KEY_LENGTH_MAX + SPACE_LENGTH_MAX + 2 * MARK.length;

const prefixOf = (space: SpaceId): string => `${MARK}${space}${MARK}`;

/** False for nearly all names in `main`, which are their own qualified names. */
export const hasSpacePrefix = (qualified: string): boolean => qualified.charCodeAt(0) === MARK_CODE;

/**
 * Makes a name unique across all spaces. A name in `main` is left unchanged, unless it begins with the
 * delimiter and so could be mistaken for a name in another space.
 */
export function qualify(space: SpaceId | undefined, name: string): string {
  const id = space ?? MAIN_SPACE;
  return id === MAIN_SPACE && !hasSpacePrefix(name) ? name : `${prefixOf(id)}${name}`;
}

/** The inverse of {@link qualify}. */
export function unqualify(qualified: string): { readonly space: SpaceId; readonly name: string } {
  const end = hasSpacePrefix(qualified) ? qualified.indexOf(MARK, 1) : -1;
  if (end === -1) return { space: MAIN_SPACE, name: qualified };
  return { space: qualified.slice(1, end), name: qualified.slice(end + 1) };
}

export const spaceOf = (qualified: string): SpaceId =>
  hasSpacePrefix(qualified) ? unqualify(qualified).space : MAIN_SPACE;

/** The name as the users of its space know it. */
export const localName = (qualified: string): string =>
  hasSpacePrefix(qualified) ? unqualify(qualified).name : qualified;

/** A sentence with local names in place of the space's qualified names. */
export const localText = (space: SpaceId | undefined, text: string): string =>
  text.replaceAll(prefixOf(space ?? MAIN_SPACE), '');

export function localFailure(space: SpaceId | undefined, failure: Failure): Failure {
  const { detail, key } = failure;
  return {
    ...failure,
    detail: localText(space, detail),
    ...(key !== undefined && { key: localText(space, key) }),
  };
}
