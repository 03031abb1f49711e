/** The words and chips that a block's sentence is made of. Pure. */
import type { NodeId } from '@stormglass/core';
import type { Chip } from '../document/form-values.ts';
import { valueWithin } from '../text/short-value.ts';
import type { Look } from './looks.ts';
import { countText } from '../text/format-amount.ts';

/** A value that another node or the caller gives. */
export interface FieldChip {
  readonly kind: 'field';
  readonly text: string;
  /** Absent unless it stands in a form. */
  readonly chip?: Chip | undefined;
  /** The name that an error of the block has for it, if that can differ from `text`. */
  readonly ref?: string | undefined;
  /** Absent if the caller gives it. */
  readonly source: NodeId | undefined;
  /** The look of its source. */
  readonly look: Look | undefined;
  /** It stands inside a text, where a string has no quotes. */
  readonly isInText: boolean;
  /** In a run: its value, or that it had none. Absent if the trace does not tell. */
  readonly got?: { readonly value: unknown } | 'missing' | undefined;
}

export type Part =
  | FieldChip
  /** `given` is a chip whose value the platform gives, and `empty` a slot that is yet to be filled. */
  | {
      readonly kind: 'verb' | 'words' | 'code' | 'secret' | 'given' | 'empty';
      readonly text: string;
    };

/** One value of a block's form. */
export interface Row {
  readonly port: string;
  readonly label: string;
  /** The way to it inside the slot's object or list. */
  readonly path: readonly string[];
  /** Whole, so two rows with equal parts are equal. */
  readonly parts: readonly Part[];
}

export const verb = (text: string): Part => ({ kind: 'verb', text });
export const words = (text: string) => ({ kind: 'words', text }) as const;
export const code = (text: string) => ({ kind: 'code', text }) as const;

const VALUE_LENGTH_MAX = 24;
const NAMES_LENGTH_MAX = 14;

/** `{id, total, …}` */
export function namesInBraces(names: readonly string[]): string {
  const fitting = names.filter(
    (_, at) => names.slice(0, at + 1).join(', ').length <= NAMES_LENGTH_MAX,
  );
  return `{${[...fitting, ...(fitting.length < names.length ? ['…'] : [])].join(', ')}}`;
}

export function valueText(value: unknown, isInText = false): string {
  if (typeof value === 'object' && value !== null && !Array.isArray(value))
    return namesInBraces(Object.keys(value));
  if (Array.isArray(value) && value.some((one) => typeof one === 'object'))
    return countText(value.length, 'item');
  const text = valueWithin(JSON.stringify(value) ?? '', VALUE_LENGTH_MAX + (isInText ? 2 : 0));
  return isInText && typeof value === 'string' && value !== '' ? text.slice(1, -1) : text;
}

/** The text of a chip that holds a value of a run. */
export const filledText = (part: Part): string | undefined =>
  part.kind === 'field' && typeof part.got === 'object'
    ? valueText(part.got.value, part.isInText)
    : undefined;

const isChip = ({ kind }: Part): boolean =>
  kind === 'field' || kind === 'secret' || kind === 'given';

/** `Put order:‹id› = ‹request›`, for titles, the search and screen readers. */
export const partsText = (parts: readonly Part[]): string =>
  parts.map((part) => filledText(part) ?? (isChip(part) ? `‹${part.text}›` : part.text)).join('');
