/** Chooses the one value of a result that a node shows. Pure. */
import { withShortArrays } from '@stormglass/contract/text/short-arrays';
import { type DagEdge, type DagNode, parseCondition } from '@stormglass/core';
import { countText } from '../../text/format-amount.ts';
import { valueWithin } from '../../text/short-value.ts';

type Path = readonly string[];
type Expression = Extract<
  Extract<ReturnType<typeof parseCondition>, { ok: true }>['condition'],
  { source: string }
>['expression'];

function pathsIn(expression: Expression): readonly Path[] {
  if (expression.kind === 'constant') return [];
  if (expression.kind === 'path') return [expression.names.slice(1)];
  if (expression.kind === 'not') return pathsIn(expression.operand);
  return [...pathsIn(expression.left), ...pathsIn(expression.right)];
}

/** The fields of a node's result that its conditions use, in the order of its edges. */
export const conditionFieldsOf = (node: DagNode, edges: readonly DagEdge[]): readonly Path[] =>
  [
    ...edges.map(({ from, when }) => (from === node.id ? when : undefined)),
    node.repeat?.while,
  ].flatMap((text) => {
    const parsed = text === undefined ? undefined : parseCondition(text);
    return parsed?.ok === true && parsed.condition.about === 'result'
      ? pathsIn(parsed.condition.expression)
      : [];
  });

const TOKEN = /"(?:[^"\\]|\\.)*"?|[[\]{},]/gu;

/** The parsed value. If the trace has cut its text, the members that are whole. */
export function parsedOf(json: string): { readonly value: unknown; readonly isCut: boolean } {
  try {
    return { value: JSON.parse(json), isCut: false };
  } catch {
    const closing = { '[': ']', '{': '}' }[json.charAt(0)];
    if (closing === undefined) return { value: json.replace(/^"/u, ''), isCut: true };
    let [depth, end] = [0, 1];
    for (const { 0: token, index } of json.matchAll(TOKEN)) {
      if (token === '[' || token === '{') depth += 1;
      else if (token === ']' || token === '}') depth -= 1;
      else if (token === ',' && depth === 1) end = index;
    }
    const whole = json.slice(0, end) + closing;
    return { value: whole === json ? json : parsedOf(whole).value, isCut: true };
  }
}

const isComposite = (value: unknown): value is object =>
  typeof value === 'object' && value !== null;

const memberAt = (value: unknown, path: Path): unknown =>
  path.reduce<unknown>((outer, name) => {
    const descriptor = Object.getOwnPropertyDescriptor(Object(outer), name);
    return descriptor?.value;
  }, value);

/** A list of words needs no quotes, unless an item could be taken for another value. */
const isWord = (item: unknown): boolean =>
  typeof item === 'string' && /^(?!(?:true|false|null)$)\p{L}[\p{L}\d_:.@/-]*$/u.test(item);

function wholeText(value: unknown): string {
  if (!isComposite(value)) return JSON.stringify(value);
  if (!Array.isArray(value))
    return `{${Object.entries(value)
      .map(([name, member]) => `${name}: ${wholeText(member)}`)
      .join(', ')}}`;
  return `[${value.map(wholeText).join(', ')}]`;
}

/** Shorter and shorter ways to write a value, none of which cuts it. */
function textsOf(value: unknown): readonly string[] {
  if (typeof value !== 'number' || Number.isInteger(value)) return [wholeText(value)];
  return [String(value), ...[4, 2].map((digits) => `≈${Number(value.toPrecision(digits))}`)];
}

/** Less of a text than this tells nothing. */
const TEXT_LENGTH_MIN = 12;

function sizeText(value: unknown, isCut: boolean, room: number): string {
  if (typeof value === 'number') return `≈${value.toExponential(1)}`;
  if (!isComposite(value)) {
    const start = Array.from(JSON.stringify(value).slice(0, 2 * room)).slice(0, room - 2);
    return room < TEXT_LENGTH_MIN ? 'a text' : `${start.join('')}…"`;
  }
  const [count, noun] = [Object.keys(value).length, Array.isArray(value) ? 'item' : 'field'];
  if (!isCut) return countText(count, noun);
  return count === 0 ? `a long ${noun}` : `${count + 1}+ ${noun}s`;
}

interface OneValue {
  readonly text: string;
  /** Counts the fields that it leaves out. */
  readonly more?: string;
}

interface Choice {
  /** The characters that fit. */
  readonly room: number;
  readonly fields?: readonly Path[] | undefined;
  readonly isWait?: boolean | undefined;
}

/**
 * The field that a condition uses, else the first number, else what fits whole, else the size.
 *
 * @param json may have been cut by the trace
 */
export function oneValueOf(json: string, { room, fields = [], isWait }: Choice): OneValue {
  if (json.startsWith('{"$ndarray"')) return { text: withShortArrays(json) };
  if (/^\{"\$(?:table|pickle)"/u.test(json))
    return { text: valueWithin(withShortArrays(json), room) };
  const { value, isCut } = parsedOf(withShortArrays(json, '"'));
  const fits = (text: string) => text.length <= room;
  const answer = fields.map((path) => memberAt(value, path)).find((one) => one !== undefined);
  if (isWait === true && typeof answer === 'boolean') return { text: answer ? 'Yes' : 'No' };

  const isRecord = isComposite(value) && !Array.isArray(value);
  const names = isRecord ? Object.keys(value) : [];
  const more = isCut ? 'more' : names.length > 1 && `${names.length - 1} more`;
  const named = (path: Path): readonly OneValue[] => {
    const member = memberAt(value, path);
    const isUnknown = member === undefined || (isCut && path[0] === 'length' && !isRecord);
    if (isUnknown || path.length === 0) return [];
    const name = path.slice(/^(?:\d+|length)$/u.test(path.at(-1) ?? '') ? -2 : -1).join('.');
    return textsOf(member).map((text) => ({ text: `${name}: ${text}`, ...(more && { more }) }));
  };
  const wholes = [
    ...(Array.isArray(value) && value.length > 1 && value.every(isWord) ? [value.join(', ')] : []),
    ...(isRecord && names.length > 0 ? [wholeText(value).slice(1, -1)] : textsOf(value)),
  ];
  const numbers = names.filter((name) => typeof memberAt(value, [name]) === 'number');
  const candidates = [
    ...fields.flatMap(named),
    ...numbers.flatMap((name) => named([name])),
    ...(isCut ? [] : wholes.map((text) => ({ text }))),
    ...names.flatMap((name) => named([name])),
  ];
  return candidates.find(({ text }) => fits(text)) ?? { text: sizeText(value, isCut, room) };
}
