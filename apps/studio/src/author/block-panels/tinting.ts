/**
 * Lays out what a block has made, and finds the chip behind each part of it. The text is always the block's
 * own: where it does not fit the form, it only loses its colours. Pure.
 */
import { type Chip, type FormValue, isChip, shapeOf } from '../../base/document/form-values.ts';
import { countText } from '../../base/text/format-amount.ts';
import { readable, UNKNOWN } from '../../base/blocks/preview.ts';

export interface Piece {
  readonly text: string;
  readonly chip?: Chip | undefined;
}

const LINE_MAX = 56;
const ENTRIES_MAX = 40;
const TEXT_MAX = 2_000;
const ALIGNED_MAX = 16;

const plain = (text: string): Piece => ({ text });

function alignedText(made: string, value: FormValue | undefined): Piece[] {
  const shape = shapeOf(value ?? null);
  if (shape.kind === 'chip') return [{ text: made, chip: shape.chip }];
  if (shape.kind !== 'text') return [plain(made)];
  const pieces: Piece[] = [];
  let at = 0;
  for (const [index, part] of shape.parts.entries()) {
    const [next, isBeforeLast] = [shape.parts[index + 1], index === shape.parts.length - 2];
    let end = made.length;
    if (typeof part === 'string') end = made.startsWith(part, at) ? at + part.length : -1;
    else if (typeof next === 'string')
      end = isBeforeLast ? made.lastIndexOf(next) : made.indexOf(next, at);
    if (end < at) return [plain(made)];
    pieces.push({ text: made.slice(at, end), chip: typeof part === 'string' ? undefined : part });
    at = end;
  }
  return at === made.length ? pieces.filter(({ text }) => text !== '') : [plain(made)];
}

const cut = (text: string): string =>
  text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;

/** A key, a URL or a header. */
export const textPieces = (made: string, value: FormValue | undefined): Piece[] =>
  alignedText(made, value).map(({ text, chip }) => ({ text: cut(readable(text)), chip }));

function leafPieces(made: unknown, value: FormValue | undefined): Piece[] {
  const json = made instanceof Uint8Array ? countText(made.length, 'byte') : JSON.stringify(made);
  if (typeof made !== 'string' || made === UNKNOWN || isChip(value))
    return [{ text: cut(readable(json ?? 'nothing')), chip: isChip(value) ? value : undefined }];
  const inner = alignedText(made, value).map(({ text, chip }) => ({
    text: cut(readable(JSON.stringify(text).slice(1, -1))),
    chip,
  }));
  return [plain('"'), ...inner, plain('"')];
}

/** The part of the form that has made this member. A chip has made all that is inside its value. */
function innerOf(value: FormValue | undefined, name: string, count: number): FormValue | undefined {
  const shape = shapeOf(value ?? null);
  if (shape.kind === 'rows') return shape.rows.find(([own]) => own === name)?.[1];
  if (shape.kind === 'list')
    return shape.items.length === count ? shape.items[Number(name)] : undefined;
  return shape.kind === 'chip' ? value : undefined;
}

const lengthOf = (pieces: readonly Piece[]): number =>
  pieces.reduce((sum, { text }) => sum + (text.includes('\n') ? Infinity : text.length), 0);

/** JSON with one member on each line, unless it is short. */
export function jsonPieces(made: unknown, value: FormValue | undefined, indent = 0): Piece[] {
  if (typeof made !== 'object' || made === null || made instanceof Uint8Array)
    return leafPieces(made, value);
  const [all, isList] = [Object.entries(made), Array.isArray(made)];
  const [open, close] = isList ? '[]' : '{}';
  if (all.length === 0)
    return [{ text: `${open}${close}`, chip: isChip(value) ? value : undefined }];
  const entries = all.slice(0, ENTRIES_MAX).map(([name, member]: [string, unknown]) => ({
    name: isList ? '' : `${JSON.stringify(name)}: `,
    pieces: jsonPieces(member, innerOf(value, name, all.length), indent + 2),
  }));
  const length = entries.reduce(
    (sum, entry) => sum + entry.name.length + lengthOf(entry.pieces) + 2,
    0,
  );
  const isOneLine = indent + length < LINE_MAX && (indent > 0 || isList || all.length === 1);
  const width = Math.max(
    0,
    ...entries.map(({ name }) => name.length).filter((one) => one <= ALIGNED_MAX),
  );
  const gap = isOneLine ? ', ' : `,\n${' '.repeat(indent + 2)}`;
  const inner = entries.flatMap(({ name, pieces }, at) => {
    const isBelow = name !== '' && lengthOf(pieces) === Infinity;
    const head = isBelow
      ? `${name.trimEnd()}\n${' '.repeat(indent + 2)}`
      : name.padEnd(isOneLine ? 0 : width);
    return [plain((at === 0 ? '' : gap) + head), ...pieces];
  });
  const more = all.length > ENTRIES_MAX ? `${gap}… ${all.length - ENTRIES_MAX} more` : '';
  return [plain(`${open} `), ...inner, plain(`${more} ${close}`)];
}

/** A number of an *Add*. A new key counts as 0. */
export function operandPieces(value: FormValue, valueOf: (chip: Chip) => unknown): Piece[] {
  if (shapeOf(value).kind === 'empty' || shapeOf(value).kind === 'text') return [plain('?')];
  return jsonPieces((isChip(value) ? valueOf(value) : value) ?? 0, value);
}

/** The pairs of a form as they are sent, each on its line. */
export function pairPieces(made: string, value: FormValue | undefined, separator: string): Piece[] {
  if (shapeOf(value ?? null).kind !== 'rows') return textPieces(made, value);
  return made.split(separator).flatMap((pair, at) => {
    const [, name = '', text = ''] = /^([^=]*=?)(.*)$/su.exec(pair) ?? [];
    const [row = ''] = new URLSearchParams(name).keys();
    const start = at === 0 ? '' : `\n${separator.trim()}`;
    return [plain(start + name), ...textPieces(text, innerOf(value, row, 0))];
  });
}
