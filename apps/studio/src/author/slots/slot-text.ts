/** The text that a slot shows for its value while it is edited, and the way back. Pure. */
import { parseJsonText } from '@stormglass/core';
import { parseWithLongIds } from '../../base/blocks/code/long-ids.ts';
import {
  type Chip,
  dataValue,
  EMPTY,
  type FormValue,
  shapeOf,
  type TextPart,
  textValue,
} from '../../base/document/form-values.ts';
import { looksLikeJson } from '../drawing/typed-text.ts';

/** In a `value`, 900 is a number. In a `text` it is a text. A `field` holds one chip and nothing else. */
export type SlotMode = 'text' | 'value' | 'field';

/**
 * The character that represents a chip in the text. Unicode reserves it, so no typed text has it. U+FDD0 is
 * reserved too, but CodeMirror takes that for Arabic, and would reverse the arrow keys beside a chip.
 */
export const CHIP = '\uFFFE';

export interface SlotText {
  readonly text: string;
  readonly chips: readonly Chip[];
  /** It stays a text, although it reads as a number, a chip or nothing. */
  readonly isQuoted: boolean;
}

/** From one offset in the text to another. */
export type Span = readonly [start: number, end: number];

export const NO_TEXT: SlotText = { text: '', chips: [], isQuoted: false };

export const chipsBefore = (text: string, offset: number): number =>
  text.slice(0, offset).split(CHIP).length - 1;

export function spanOfChip(text: string, index: number): Span {
  const { length } = text.split(CHIP, index + 1).join(CHIP);
  return [length, length + 1];
}

export const partsOf = ({ text, chips }: Omit<SlotText, 'isQuoted'>): TextPart[] =>
  text.split(CHIP).flatMap((piece, at) => [piece, ...chips.slice(at, at + 1)]);

const textOfParts = (parts: readonly TextPart[]): SlotText => ({
  text: parts.map((part) => (typeof part === 'string' ? part : CHIP)).join(''),
  chips: parts.filter((part) => typeof part !== 'string'),
  isQuoted: false,
});

export function valueOfText(slot: SlotText, mode: SlotMode): FormValue {
  const { text, chips, isQuoted } = slot;
  const [chip] = chips;
  if (mode === 'field') return chip ?? EMPTY;
  if (isQuoted) return textValue(partsOf(slot));
  if (text === '') return EMPTY;
  if (text === CHIP && chip !== undefined) return chip;
  const parsed = mode === 'value' && text.trim() === text ? parseJsonText(text) : undefined;
  if (parsed?.ok === true && typeof parsed.value === 'string')
    return textValue(partsOf({ text: parsed.value, chips }));
  const isJson = parsed !== undefined && (parsed.ok || parsed.cause === 'number');
  return isJson && chips.length === 0
    ? dataValue(parseWithLongIds(text))
    : textValue(partsOf(slot));
}

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export function textOfValue(value: FormValue, mode: SlotMode): SlotText {
  const shape = shapeOf(value);
  if (shape.kind === 'empty') return NO_TEXT;
  if (shape.kind === 'chip') return textOfParts([shape.chip]);
  const parts = typeof value === 'string' ? [value] : shape.kind === 'text' && shape.parts;
  if (parts === false) return textOfParts([JSON.stringify(value)]);
  const slot = textOfParts(parts);
  const isQuoted = mode === 'value' && !isSame(valueOfText(slot, mode), textValue(partsOf(slot)));
  return { ...slot, isQuoted };
}

export function spliced(slot: SlotText, [start, end]: Span, ...parts: TextPart[]): SlotText {
  const [added, first] = [textOfParts(parts), chipsBefore(slot.text, start)];
  const text = slot.text.slice(0, start) + added.text + slot.text.slice(end);
  return {
    text,
    chips: slot.chips.toSpliced(first, chipsBefore(slot.text, end) - first, ...added.chips),
    isQuoted: slot.isQuoted && end - start < slot.text.length,
  };
}

/** A field behind a number would make a text of both: 900 and 40 would be sent as "90040". */
export function isOneValue(text: string): boolean {
  const parsed = parseJsonText(text.replace(/^"(.*)"$/su, '$1'));
  if (text.trim() !== text || looksLikeJson(text)) return false;
  return parsed.ok ? typeof parsed.value !== 'string' : /^\d+$/u.test(text);
}

/**
 * The span that a field replaces when it is dropped or clicked into the slot.
 * @param targetSpan the selection, or the place under the pointer
 * @param isSample the text came with a pasted command or pasted JSON
 */
export function spanForField(
  { text, chips }: SlotText,
  mode: SlotMode,
  targetSpan: Span,
  chip: Chip,
  isSample: boolean,
): Span {
  // A place inside a sample counts if the user has selected it, or if the sample is JSON.
  const isInside =
    targetSpan[0] < targetSpan[1] || (looksLikeJson(text) && targetSpan[1] < text.length);
  if (mode === 'field' || text === CHIP || (isSample && !isInside) || isOneValue(text))
    return [0, text.length];
  const secret = chips.findIndex((candidate) => '$token' in candidate);
  if (!('$secret' in chip) || secret === -1 || targetSpan[0] !== targetSpan[1]) return targetSpan;
  return spanOfChip(text, secret);
}

/** A drop is seldom exact, so it goes to the end of the word that it hits. */
export function endOfWord(text: string, offset: number): number {
  if (offset === 0) return 0;
  const isInWord = /[\p{L}\d.:_-]/u.test(text.charAt(offset - 1));
  const rest = isInWord ? /^[\p{L}\d.:_-]*[/=]?/u.exec(text.slice(offset))?.[0] : '';
  return offset + (rest?.length ?? 0);
}
