/** The line below a card's sentence: what the example will do there. Pure. */
import type { Card } from '../../../base/blocks/drawing.ts';
import { chipsOf, type FormValue, shapeOf } from '../../../base/document/form-values.ts';
import type { Conditions } from '../../../base/document/forms.ts';
import { countText } from '../../../base/text/format-amount.ts';
import {
  type CardPreview,
  type PreviewOperation,
  readable,
  UNKNOWN,
} from '../../example/preview.ts';

export interface Piece {
  readonly text: string;
  /** `strong` is a value that comes from a field. */
  readonly kind: 'code' | 'strong' | 'words';
}

const code = (text: string): Piece => ({ text, kind: 'code' });
const strong = (text: string): Piece => ({ text, kind: 'strong' });
const words = (text: string): Piece => ({ text, kind: 'words' });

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
function valuePieces(value: unknown, room: number, form?: FormValue): Piece[] {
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

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

const OPERATOR_SYMBOLS: Readonly<Partial<Record<string, string>>> = { '>=': '≥', '<=': '≤' };

function conditionPieces(
  { match, conditions }: Conditions,
  { conditions: tested = [] }: CardPreview,
) {
  return conditions.flatMap(({ test, right }, at) => [
    ...(at === 0 ? [] : [words(match === 'all' ? ' and ' : ' or ')]),
    ...(tested[at]?.holds === undefined ? [] : [words(tested[at].holds ? '✓ ' : '✗ ')]),
    // "nothing is empty" would read as the opposite.
    ...(right === undefined && tested[at] !== undefined && (tested[at].left ?? null) === null
      ? [words('it has no value')]
      : [
          strong(tested[at] === undefined ? '?' : briefValue(tested[at].left ?? undefined)),
          words(` ${OPERATOR_SYMBOLS[test] ?? test} `),
        ]),
    ...(right === undefined
      ? []
      : [code(tested[at] === undefined ? '?' : briefValue(tested[at].right))]),
  ]);
}

function operationPieces(
  operation: PreviewOperation,
  { form }: Card,
  { result }: CardPreview,
  room: number,
): Piece[] {
  if (operation.kind === 'resume')
    return [
      strong(briefValue(operation.name)),
      words(' gets '),
      ...valuePieces(operation.answer, room - 16),
    ];
  if (operation.kind === 'request') {
    const body = form?.block === 'request' ? form.body : undefined;
    if (operation.body !== undefined) return valuePieces(parsed(operation.body), room, body);
    if (operation.method === 'GET' && result !== UNKNOWN) return valuePieces(result, room);
    const address = code(readable(operation.url).replace(/^\w+:\/\//u, ''));
    return operation.method === 'GET' ? [address, words(' answers '), code('?')] : [address];
  }
  const key = readable(operation.key);
  if (operation.kind === 'get' && operation.value === undefined)
    return [strong(key), words(' has no value')];
  const value = form?.block === 'put' ? form.value : undefined;
  const sign = operation.kind === 'put' ? code(' = ') : words(' is ');
  return [strong(key), sign, ...valuePieces(operation.value, room - key.length - 3, value)];
}

/** @param room in monospaced characters */
export function exampleLineOf(card: Card, preview: CardPreview | undefined, room: number): Piece[] {
  const { form, node, kind } = card;
  if (kind === 'wait') {
    const prompt = node.wait?.prompt === undefined ? '' : `“${node.wait.prompt}” `;
    const question = preview?.ports.get('question');
    const shown = question === undefined ? [] : valuePieces(question, room - 0.85 * prompt.length);
    return [words(prompt), ...shown];
  }
  if (preview === undefined) return [];
  const { operations, result } = preview;
  const operation =
    node.each === undefined || card.box !== undefined ? operations.at(-1) : undefined;
  if (operation !== undefined && kind !== 'function' && kind !== 'dag')
    return operationPieces(operation, card, preview, room);
  if (form?.block === 'if')
    return [
      ...conditionPieces(form, preview),
      ...(card.box === undefined ? [] : [words(' · else the item ends')]),
    ];
  if (form?.block === 'respond') {
    const body: unknown = isObject(result) && 'body' in result ? result.body : undefined;
    const shown = typeof body === 'string' ? parsed(body) : body;
    const pieces = shown === undefined ? [] : valuePieces(shown, room - 4, form.body);
    return [strong(`${form.status} `), ...pieces];
  }
  return [
    words('gives '),
    ...valuePieces(result, room - 6, form?.block === 'make' ? form.value : undefined),
  ];
}
