/** Copies a part of a slot to the clipboard with its chips, and pastes it. Pure. */
import { parseJsonText } from '@stormglass/core';
import {
  type Chip,
  chipAt,
  chipsOf,
  isChip,
  isFieldChip,
  originOf,
  type TextPart,
} from '../../base/document/form-values.ts';
import { PADDING } from '../drawing/typed-text.ts';
import {
  CHIP,
  chipsBefore,
  partsOf,
  type SlotMode,
  type SlotText,
  type Span,
  spliced,
} from './slot-text.ts';

/** Other programs read `text/plain`, where a chip is its name in braces. */
const SLOT_TYPE = 'application/x-stormglass-slot+json';

export type Clipboard = Pick<DataTransfer, 'getData' | 'setData'>;

export interface PasteTarget {
  readonly mode: SlotMode;
  readonly isMultiline?: boolean | undefined;
  readonly isBare?: boolean | undefined;
  readonly takes?: ((chip: Chip) => boolean) | undefined;
  readonly nameOf: (chip: Chip) => string;
}

interface Copied {
  readonly parts: readonly TextPart[];
  readonly isQuoted: boolean;
}

export function copySpan(
  clipboard: Clipboard,
  { text, chips, isQuoted }: SlotText,
  [from, to]: Span,
  nameOf: PasteTarget['nameOf'],
): void {
  const parts = partsOf({
    text: text.slice(from, to),
    chips: chips.slice(chipsBefore(text, from), chipsBefore(text, to)),
  });
  const plain = parts.map((part) => (typeof part === 'string' ? part : `{${nameOf(part)}}`));
  const copied: Copied = { parts, isQuoted: isQuoted && to - from === text.length };
  clipboard.setData('text/plain', plain.join(''));
  clipboard.setData(SLOT_TYPE, JSON.stringify(copied));
}

/** Any page can write any type to the clipboard, so a chip must at least have a path or a name. */
const isPart = (part: unknown): part is TextPart =>
  typeof part === 'string' ||
  (isChip(part) &&
    chipsOf(part).every((chip) =>
      Object.entries(chip).every(
        ([name, path]) =>
          !name.startsWith('$') || [path].flat().every((step) => typeof step === 'string'),
      ),
    ));

function copiedIn(clipboard: Clipboard): Copied | undefined {
  const parsed = parseJsonText(clipboard.getData(SLOT_TYPE));
  const { parts, isQuoted }: { parts?: unknown; isQuoted?: unknown } = Object(
    parsed.ok && parsed.value,
  );
  return Array.isArray(parts) && parts.every(isPart)
    ? { parts, isQuoted: isQuoted === true }
    : undefined;
}

const withoutReserved = (text: string): string => text.replaceAll(CHIP, '').replaceAll(PADDING, '');

/** A chip that the slot does not take becomes its name in braces, which gets a warning. */
function fitted(part: TextPart, { mode, isMultiline, isBare, takes, nameOf }: PasteTarget) {
  if (typeof part === 'string') {
    const isLine = mode !== 'value' && isMultiline !== true;
    return withoutReserved(isLine ? part.replaceAll(/\s*\n\s*/gu, ' ') : part);
  }
  const chip = isBare === true && isFieldChip(part) ? chipAt(originOf(part)) : part;
  return chipsOf(chip).every((inner) => takes?.(inner) !== false) ? chip : `{${nameOf(chip)}}`;
}

/** The slot after the clipboard has replaced the span, and the caret's offset in it. */
export function pasteInto(
  clipboard: Clipboard,
  slot: SlotText,
  span: Span,
  target: PasteTarget,
): { readonly slot: SlotText; readonly caret: number } {
  const copied = copiedIn(clipboard);
  const plain = withoutReserved(clipboard.getData('text/plain')).replaceAll('\r\n', '\n').trim();
  const parts = (copied?.parts ?? [plain]).map((part) => fitted(part, target));
  const chip = parts.find((part) => typeof part !== 'string');
  if (target.mode === 'field' && chip !== undefined)
    return { slot: spliced(slot, [0, slot.text.length], chip), caret: 1 };
  const next = spliced(slot, span, ...parts);
  const isWhole = span[1] - span[0] === slot.text.length;
  const keepsQuotes = isWhole && target.mode === 'value' && copied?.isQuoted === true;
  return {
    slot: keepsQuotes ? { ...next, isQuoted: true } : next,
    caret: next.text.length - (slot.text.length - span[1]),
  };
}
