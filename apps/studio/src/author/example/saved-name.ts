/** Finds typed inputs among the saved ones. Pure. */
import type { Texts } from '../../base/document/run-form-store.ts';

export const withoutEmpty = (texts: Texts): Texts =>
  new Map([...texts].filter(([, text]) => text !== ''));

export const areSame = (a: Texts, b: Texts): boolean =>
  a.size === b.size && [...a].every(([id, text]) => b.get(id) === text);

export const savedNameOf = (saved: ReadonlyMap<string, Texts>, texts: Texts): string | undefined =>
  [...saved].find(([, kept]) => areSame(withoutEmpty(texts), kept))?.[0];
