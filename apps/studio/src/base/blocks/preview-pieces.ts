/** The pieces of the line below a card's sentence, which says what the example will do there. Pure. */
import { chipsOf, type FormValue, shapeOf } from '../document/form-values.ts';
import { countText } from '../text/format-amount.ts';
import { readable } from './preview.ts';
import { code, words } from './parts.ts';

export interface Piece {
  readonly text: string;
  /** `strong` is a value that comes from a field. */
  readonly kind: 'code' | 'strong' | 'words';
}

export const strong = (text: string): Piece => ({ text, kind: 'strong' });

const TEXT_LENGTH_MAX = 22;
const LIST_LENGTH_MAX = 24;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** A value in few characters. An unknown one reads `?`. */
export function briefValue(value: unknown, length = TEXT_LENGTH_MAX): string {
  if (value === undefined) return 'nothing';
  const json = readable(JSON.stringify(value));
  if (Array.isArray(value))
    return json.length > LIST_LENGTH_MAX ? countText(value.length, 'item') : json;
  if (isObject(value)) return Object.keys(value).length === 0 ? '{}' : '{…}';
  const letters = Array.from(json);
  return letters.length > length ? `${letters.slice(0, length - 2).join('')}…"` : json;
}

/** An object has as many of its members as fit into `room` characters. */
export function valuePieces(value: unknown, room: number, form?: FormValue): Piece[] {
  const shape = form === undefined ? undefined : shapeOf(form);
  if (!isObject(value) || Array.isArray(value))
    return [code(briefValue(value, Math.max(12, room)))];
  const rows = new Map(shape?.kind === 'rows' ? shape.rows : []);
  const pieces: Piece[] = [];
  let used = 2;
  for (const [name, member] of Object.entries(value)) {
    const [lead, text] = [`${pieces.length === 0 ? '' : ', '}${name}: `, briefValue(member)];
    used += lead.length + text.length;
    if (used + 3 > room && pieces.length > 0) return [code('{'), ...pieces, code(', …}')];
    pieces.push(code(lead), (chipsOf(rows.get(name) ?? null).length > 0 ? strong : code)(text));
  }
  return [code('{'), ...pieces, code('}')];
}

export function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

/** `gives 4`. `form` is the slot that the result was made from. */
export const resultPieces = (result: unknown, room: number, form?: FormValue): Piece[] => [
  words('gives '),
  ...valuePieces(result, room - 6, form),
];
