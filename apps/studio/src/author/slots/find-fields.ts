/** Finds fields by a part of their name, and reads a typed path. Pure. */
import { foldText } from '@stormglass/core';
import {
  type Chip,
  chipAt,
  chipId,
  originOf,
  isFieldChip,
} from '../../base/document/form-values.ts';
import { START } from '../../base/blocks/drawing.ts';
import { PARTS } from '../drawing/form-edits.ts';
import type { Field, FieldGroup } from '../example/fields.ts';
import { CHIP } from './slot-text.ts';

export interface Found {
  readonly chip: Chip;
  /** The example does not have it. */
  readonly isTyped: boolean;
}

const FOUND_MAX = 50;

/** Anything else after a brace is JSON, or plain text. */
export const isQuery = (text: string): boolean =>
  /^(?! )[^"'{}:,\n]*$/u.test(text) && !text.includes(CHIP);

/** `lines[0].sku` and `lines.0.sku` are one path. */
const namesIn = (query: string): string[] =>
  query
    .split(/[.[\]]/u)
    .map((name) => name.trim())
    .filter((name) => name !== '');

/** A path that begins with a source or a listed field belongs to that. Any other may be of each source. */
function typedChips(groups: readonly FieldGroup[], query: string): Chip[] {
  const [first, ...rest] = namesIn(query);
  if (first === undefined || /\s/u.test(query)) return [];
  // A run keeps only the headers that chips name, so no chip has them all.
  const isPart = first === 'query' || (first === 'headers' && rest.length > 0);
  if (isPart && groups.some(({ source }) => source === START)) {
    const inner = rest.map((name) => (first === 'headers' ? name.toLowerCase() : name));
    return [chipAt({ node: PARTS, isError: false, names: [first, ...inner] })];
  }
  const all = groups.flatMap(({ fields }) => fields);
  const listed = all.filter(({ name }) => name === first);
  const roots = all
    .filter(({ depth }) => depth === 0)
    .map(({ chip }) => chip)
    .filter(isFieldChip);
  const named = roots.filter((root) => (originOf(root).node ?? 'item') === first);
  const holders = [...listed.map(({ chip }) => chip).filter(isFieldChip), ...named];
  const [from, names] = holders.length > 0 ? [holders, rest] : [roots, [first, ...rest]];
  return from
    .map(originOf)
    .map((origin) => chipAt({ ...origin, names: [...origin.names, ...names] }));
}

/** @param others those that no group has, such as secrets */
export function findFields(
  all: readonly FieldGroup[],
  query: string,
  others: readonly Pick<Field, 'chip' | 'name'>[] = [],
): Found[] {
  const groups = all.filter(({ isUsable }) => isUsable);
  const wanted = foldText(query.trim());
  const rankOf = (name: string) =>
    [name === wanted, name.startsWith(wanted), name.includes(wanted)].indexOf(true);
  const offered = [...groups.flatMap(({ fields }) => fields), ...others];
  const listed = offered
    .map(({ chip, name }) => ({ chip, rank: rankOf(foldText(name)) }))
    .filter(({ rank }) => rank >= 0)
    .toSorted((a, b) => a.rank - b.rank);
  const known = new Set(offered.map(({ chip }) => chipId(chip)));
  const found = [...listed.map(({ chip }) => chip), ...typedChips(groups, query)];
  return [...new Map(found.map((chip) => [chipId(chip), chip]))]
    .slice(0, FOUND_MAX)
    .map(([id, chip]) => ({ chip, isTyped: !known.has(id) }));
}
