/**
 * The values in a block's form. A value is the JSON that it makes, with an object such as `{"$field":
 * "request.id"}` wherever a chip stands. Pure.
 */
import type { NodeId } from '@stormglass/core';

/** Names joined by dots, or listed if one of them has a dot or is empty. */
export type Path = string | readonly string[];

export interface Reading {
  readonly as?: 'number' | 'count' | 'lines' | 'sum' | 'smallest' | 'largest' | undefined;
  /** With a reading of a list: the names that lead to the field of each item that is read. */
  readonly of?: readonly string[] | undefined;
  /** Stands in if the field is missing or `null`. */
  readonly else?: FormValue | undefined;
  /** Without the field, its row or item is left out, and in a text it is empty. */
  readonly leaveOut?: true | undefined;
  /** Its author has chosen that the block fails without the field, so the editor asks no more. */
  readonly orFail?: true | undefined;
  /** A single value is read as a list of one. `false` is its author's choice, which the editor keeps. */
  readonly isList?: boolean | undefined;
  /** In a URL, an empty string is sent as it is. By default it counts as missing there. */
  readonly mayBeEmpty?: true | undefined;
  /** Limits `else` and `leaveOut` to one kind of absence. Only stored forms have this setting. */
  readonly onlyIf?: 'missing' | 'null' | undefined;
}

/** The path of `$field` and `$error` begins with a node. That of `$item` is empty for the whole item. */
export type FieldChip = Reading &
  ({ readonly $field: Path } | { readonly $error: Path } | { readonly $item: Path });

export interface RunChip {
  /** `key` is the idempotency key of the block's call. */
  readonly $run: 'key' | 'day' | 'time';
  /** Added to the run's start. */
  readonly days?: number | undefined;
  /** The time zone of the day. UTC by default. */
  readonly zone?: string | undefined;
}

export type Chip =
  | FieldChip
  | RunChip
  | { readonly $secret: string }
  | { readonly $link: NodeId }
  /** A pasted text that may be a token. The text is only in the tab's memory, under this id. */
  | { readonly $token: string };

export type TextPart = string | Chip;

export interface Rows {
  readonly [name: string]: FormValue;
}

export type FormValue =
  | null
  | boolean
  | number
  | string
  | readonly FormValue[]
  | Chip
  | { readonly $text: readonly TextPart[] }
  | { readonly $empty: true }
  /** An object with a member that would read as one of the above. */
  | { readonly $rows: Rows }
  | Rows;

/** A slot that the user has yet to fill. */
export const EMPTY = { $empty: true } as const;

export type Row = readonly [name: string, value: FormValue];

export type Shape =
  | { readonly kind: 'empty' }
  | { readonly kind: 'plain'; readonly value: null | boolean | number | string }
  | { readonly kind: 'chip'; readonly chip: Chip }
  | { readonly kind: 'text'; readonly parts: readonly TextPart[] }
  | { readonly kind: 'list'; readonly items: readonly FormValue[] }
  | { readonly kind: 'rows'; readonly rows: readonly Row[] };

const CHIP_NAMES = ['$field', '$error', '$item', '$run', '$secret', '$link', '$token'];
const RESERVED = new Set([...CHIP_NAMES, '$text', '$empty', '$rows']);

const isList = (value: unknown): value is readonly FormValue[] => Array.isArray(value);
const isRows = (value: unknown): value is Rows =>
  typeof value === 'object' && value !== null && !isList(value);

export const isChip = (value: unknown): value is Chip =>
  isRows(value) && CHIP_NAMES.some((name) => Object.hasOwn(value, name));

export const isFieldChip = (chip: Chip): chip is FieldChip =>
  '$field' in chip || '$error' in chip || '$item' in chip;

const partOf = (value: FormValue): TextPart =>
  isChip(value) || typeof value === 'string' ? value : JSON.stringify(value);

export function shapeOf(value: FormValue): Shape {
  if (typeof value !== 'object' || value === null) return { kind: 'plain', value };
  if (isList(value)) return { kind: 'list', items: value };
  if (isChip(value)) return { kind: 'chip', chip: value };
  if ('$empty' in value) return { kind: 'empty' };
  if ('$text' in value && isList(value.$text))
    return { kind: 'text', parts: value.$text.map(partOf) };
  const rows: unknown = '$rows' in value ? value.$rows : value;
  return { kind: 'rows', rows: isRows(rows) ? Object.entries(rows) : [] };
}

/** The object of these rows. If two have one name, the later counts. */
export function rowsValue(rows: readonly Row[]): FormValue {
  const object = Object.fromEntries(rows);
  return rows.some(([name]) => RESERVED.has(name)) ? { $rows: object } : object;
}

/** A text, even if it has only a chip. Without a chip it is a plain string. */
export function textValue(parts: readonly TextPart[]): FormValue {
  const joined: TextPart[] = [];
  for (const part of parts) {
    const last = joined.at(-1);
    if (typeof part === 'string' && typeof last === 'string') joined.splice(-1, 1, last + part);
    else if (part !== '') joined.push(part);
  }
  const [first = ''] = joined;
  return joined.length <= 1 && typeof first === 'string' ? first : { $text: joined };
}

/** `undefined` for a value that is no text. */
export function textPartsOf(value: FormValue): readonly TextPart[] | undefined {
  const shape = shapeOf(value);
  if (shape.kind === 'text') return shape.parts;
  return typeof value === 'string' ? [value] : undefined;
}

/** The value that makes exactly this JSON, even if that looks like a chip. */
export function dataValue(data: unknown): FormValue {
  if (typeof data === 'string' || typeof data === 'number' || typeof data === 'boolean')
    return data;
  if (Array.isArray(data)) return data.map((one) => dataValue(one));
  if (typeof data !== 'object' || data === null) return null;
  return rowsValue(Object.entries(data).map(([name, one]) => [name, dataValue(one)]));
}

const namesOf = (path: Path): readonly string[] =>
  typeof path === 'string' ? path.split('.').filter((name) => name !== '') : path;

const pathOf = (names: readonly string[]): Path =>
  names.some((name) => name === '' || name.includes('.')) ? names : names.join('.');

export interface Origin {
  /** Absent for the item of a *For each*. */
  readonly node: NodeId | undefined;
  readonly isError: boolean;
  /** The way to the field. Empty for the whole result. */
  readonly names: readonly string[];
}

export function originOf(chip: FieldChip): Origin {
  if ('$item' in chip) return { node: undefined, isError: false, names: namesOf(chip.$item) };
  const [node = '', ...names] = namesOf('$error' in chip ? chip.$error : chip.$field);
  return { node, isError: '$error' in chip, names };
}

export function chipAt({ node, isError, names }: Origin): FieldChip {
  if (node === undefined) return { $item: pathOf(names) };
  const path = pathOf([node, ...names]);
  return isError ? { $error: path } : { $field: path };
}

/** The same for two chips of one field, however they read it. */
export function chipId(chip: Chip): string {
  if (isFieldChip(chip)) return JSON.stringify(chipAt(originOf(chip)));
  return JSON.stringify('$run' in chip ? { $run: chip.$run } : chip);
}

/** Replaces each chip, after those that stand in for it. A text takes only texts and chips. */
export function mapChips(value: FormValue, change: (chip: Chip) => FormValue): FormValue {
  const shape = shapeOf(value);
  const inner = (one: FormValue) => mapChips(one, change);
  switch (shape.kind) {
    case 'empty':
    case 'plain':
      return value;
    case 'chip': {
      const { chip } = shape;
      const hasElse = isFieldChip(chip) && chip.else !== undefined;
      return change(hasElse ? { ...chip, else: inner(chip.else ?? null) } : chip);
    }
    case 'text':
      return { $text: shape.parts.map(inner).map(partOf) };
    case 'list':
      return shape.items.map(inner);
    case 'rows':
      return rowsValue(shape.rows.map(([name, one]) => [name, inner(one)]));
  }
}

/** The value and all inside it, each with the names of the rows and items that lead to it. */
export function* leavesOf(
  value: FormValue,
  at: readonly string[] = [],
): Generator<{ readonly shape: Shape; readonly at: readonly string[] }> {
  const shape = shapeOf(value);
  yield { shape, at };
  if (shape.kind === 'text')
    for (const part of shape.parts) if (isChip(part)) yield* leavesOf(part, at);
  if (shape.kind === 'chip' && isFieldChip(shape.chip) && shape.chip.else !== undefined)
    yield* leavesOf(shape.chip.else, at);
  if (shape.kind === 'list')
    for (const [index, item] of shape.items.entries()) yield* leavesOf(item, [...at, `${index}`]);
  if (shape.kind === 'rows')
    for (const [name, member] of shape.rows) yield* leavesOf(member, [...at, name]);
}

export const chipsOf = (value: FormValue): Chip[] =>
  [...leavesOf(value)].flatMap(({ shape }) => (shape.kind === 'chip' ? shape.chip : []));
