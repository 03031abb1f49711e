/**
 * Formats any value for the console: as JSON where possible, otherwise in the notation of browsers.
 * Runs user code only where `JSON.stringify` or `String` would.
 */
import {
  arrayBufferLengthOf,
  datePrototype,
  describeKind,
  errorPrototype,
  forEachOfMap,
  forEachOfSet,
  getPrototypeOf,
  includes,
  indexOf,
  isArray,
  isFinite,
  isPrototypeOf,
  keys,
  list,
  objectPrototype,
  slice,
  stringify,
  toIsoText,
  toNumber,
  toText,
  typedArrayName,
} from './primordials.ts';

/** Formatting stops after this many characters; callers truncate the result. */
const LENGTH_MAX = 5_000;
const DEPTH_MAX = 20;
/** Substrings that identify the platform's stack frames. */
const PLATFORM_FRAMES = ['stormglass:', '<isolated-vm'] as const;

interface Output {
  text: string;
  /** The ancestors of the current value, for detecting cycles. */
  readonly ancestors: object[];
}

/** Returns `''` if the property is not a string or its getter throws. */
export function readText(value: object, property: 'message' | 'name' | 'stack'): string {
  try {
    const text = (value as Record<string, unknown>)[property];
    return typeof text === 'string' ? text : '';
  } catch {
    return '';
  }
}

export function isError(value: unknown): value is Error {
  return isPrototypeOf(errorPrototype, value);
}

const isFull = (output: Output): boolean => output.text.length > LENGTH_MAX;

/** The stack without the lines of the platform. */
function stackOf(error: Error): string {
  const name = readText(error, 'name');
  const message = readText(error, 'message');
  const stack = readText(error, 'stack');
  const head = message === '' ? name : `${name}: ${message}`;
  let text = head;
  // Skip V8's header, which has the name and message from when the error was created.
  let start = indexOf(stack, '\n    at ');
  while (start !== -1) {
    const next = indexOf(stack, '\n', start + 1);
    const line = slice(stack, start, next === -1 ? stack.length : next);
    if (!includes(line, PLATFORM_FRAMES[0]) && !includes(line, PLATFORM_FRAMES[1])) text += line;
    start = next;
  }
  return text;
}

function writeError(output: Output, error: Error): void {
  output.text += stackOf(error);
  const { cause, errors } = error as { cause?: unknown; errors?: unknown };
  const names = keys(error);
  let isOpen = false;
  for (let index = 0; index < names.length && !isFull(output); index += 1) {
    const name = names[index] ?? '';
    if (name === 'cause' || name === 'errors' || name === 'stack' || name === 'message') continue;
    output.text += `${isOpen ? ',' : ' {'}${stringify(name)}:`;
    write(output, (error as unknown as Record<string, unknown>)[name]);
    isOpen = true;
  }
  if (isOpen) output.text += '}';
  if (isArray(errors)) {
    for (let index = 0; index < errors.length && !isFull(output); index += 1) {
      output.text += `\n  [${toText(index)}] `;
      write(output, errors[index]);
    }
  }
  if (cause === undefined) return;
  output.text += '\nCaused by ';
  write(output, cause);
}

function writeElements(output: Output, elements: ArrayLike<unknown>): void {
  output.text += '[';
  for (let index = 0; index < elements.length && !isFull(output); index += 1) {
    if (index > 0) output.text += ',';
    write(output, elements[index]);
  }
  output.text += ']';
}

function writeMap(output: Output, map: Map<unknown, unknown>): void {
  let size = 0;
  const inside: Output = { text: '', ancestors: output.ancestors };
  forEachOfMap(map, (value, key) => {
    size += 1;
    if (isFull(inside)) return;
    if (size > 1) inside.text += ',';
    write(inside, key);
    inside.text += ' => ';
    write(inside, value);
  });
  output.text += `Map(${toText(size)}) {${inside.text}}`;
}

function writeSet(output: Output, set: Set<unknown>): void {
  let size = 0;
  const inside: Output = { text: '', ancestors: output.ancestors };
  forEachOfSet(set, (value) => {
    size += 1;
    if (isFull(inside)) return;
    if (size > 1) inside.text += ',';
    write(inside, value);
  });
  output.text += `Set(${toText(size)}) {${inside.text}}`;
}

function writeProperties(output: Output, value: object): void {
  const names = keys(value);
  output.text += '{';
  for (let index = 0; index < names.length && !isFull(output); index += 1) {
    const name = names[index] ?? '';
    output.text += `${index > 0 ? ',' : ''}${stringify(name)}:`;
    write(output, (value as Record<string, unknown>)[name]);
  }
  output.text += '}';
}

/** `''` for plain objects. */
function classNameOf(value: object): string {
  const prototype: unknown = getPrototypeOf(value);
  if (prototype === objectPrototype || prototype === null) return '';
  const { constructor } = value as { constructor?: unknown };
  const name = typeof constructor === 'function' ? readText(constructor, 'name') : '';
  return name === 'Object' ? '' : name;
}

function writeObject(output: Output, value: object): void {
  if (isError(value)) {
    writeError(output, value);
    return;
  }
  if (isArray(value)) {
    writeElements(output, value);
    return;
  }
  const typed = typedArrayName(value);
  if (typed !== undefined) {
    const elements = value as unknown as ArrayLike<unknown>;
    output.text += `${toText(typed)}(${toText(elements.length)}) `;
    writeElements(output, elements);
    return;
  }
  if (isPrototypeOf(datePrototype, value)) {
    output.text += toIsoText(value as Date);
    return;
  }
  const name = classNameOf(value);
  switch (describeKind(value)) {
    case '[object Map]':
      writeMap(output, value as Map<unknown, unknown>);
      return;
    case '[object Set]':
      writeSet(output, value as Set<unknown>);
      return;
    case '[object RegExp]':
      output.text += toText(value);
      return;
    case '[object URL]':
    case '[object URLSearchParams]':
      output.text += `${name} ${stringify(toText(value))}`;
      return;
    case '[object Headers]':
    case '[object FormData]':
      output.text += `${name} `;
      write(output, [...(value as Iterable<unknown>)]);
      return;
    case '[object Request]':
    case '[object Response]': {
      const { method, status, url } = value as Record<string, unknown>;
      output.text += `${name} ${stringify({ method, status, url })}`;
      return;
    }
    case '[object ArrayBuffer]':
      output.text += `ArrayBuffer(${toText(arrayBufferLengthOf(value))})`;
      return;
    case '[object Promise]':
    case '[object WeakMap]':
    case '[object WeakSet]':
      output.text += `${name} {…}`;
      return;
    default:
      if (name !== '') output.text += `${name} `;
      writeProperties(output, value);
  }
}

function writeFunction(output: Output, value: object): void {
  const name = readText(value, 'name');
  output.text += name === '' ? '[function]' : `[function ${name}]`;
}

function write(output: Output, value: unknown): void {
  switch (typeof value) {
    case 'string':
      output.text += stringify(value.length > LENGTH_MAX ? slice(value, 0, LENGTH_MAX) : value);
      return;
    case 'number':
      output.text += value === 0 && 1 / value < 0 ? '-0' : toText(value);
      return;
    case 'bigint':
      output.text += `${toText(value)}n`;
      return;
    case 'function':
      writeFunction(output, value);
      return;
    case 'object':
      if (value !== null) break;
      output.text += 'null';
      return;
    default:
      output.text += toText(value);
      return;
  }
  const { ancestors } = output;
  for (let index = 0; index < ancestors.length; index += 1) {
    if (ancestors[index] !== value) continue;
    output.text += '[Circular]';
    return;
  }
  if (ancestors.length >= DEPTH_MAX) {
    output.text += '…';
    return;
  }
  ancestors[ancestors.length] = value;
  writeObject(output, value);
  ancestors.length -= 1;
}

/** Nested strings are quoted; a top-level string is returned unchanged. */
export function inspect(value: unknown): string {
  if (typeof value === 'string') return value;
  const output: Output = { text: '', ancestors: list() };
  try {
    write(output, value);
  } catch {
    return output.text === '' ? '[a value that cannot be shown]' : `${output.text}…`;
  }
  return output.text;
}

const SHORT = { s: 's', d: 'd', i: 'i', f: 'f', j: 'j', o: 'o', O: 'O', c: 'c' } as const;

function convert(directive: keyof typeof SHORT, value: unknown): string {
  switch (directive) {
    case 'c':
      return '';
    case 'd':
    case 'f':
    case 'i': {
      if (typeof value === 'symbol' || typeof value === 'object') return 'NaN';
      if (typeof value === 'bigint') return `${toText(value)}n`;
      const number = toNumber(value);
      return toText(directive === 'i' && isFinite(number) ? number - (number % 1) : number);
    }
    default:
      return inspect(value);
  }
}

/** Formats the arguments of `console.log`, including directives such as `%s` in the first one. */
export function format(values: readonly unknown[]): string {
  const pattern = values[0];
  let next = 0;
  let text = '';
  if (typeof pattern === 'string' && values.length > 1) {
    next = 1;
    let done = 0;
    let at = indexOf(pattern, '%');
    while (at !== -1 && at + 1 < pattern.length) {
      const directive = pattern[at + 1] as keyof typeof SHORT | '%';
      if (directive === '%') text += `${slice(pattern, done, at)}%`;
      else if (next < values.length && SHORT[directive] === directive) {
        text += slice(pattern, done, at) + convert(directive, values[next]);
        next += 1;
      } else {
        at = indexOf(pattern, '%', at + 1);
        continue;
      }
      done = at + 2;
      at = indexOf(pattern, '%', done);
    }
    text += slice(pattern, done, pattern.length);
  }
  for (let index = next; index < values.length && text.length <= LENGTH_MAX; index += 1) {
    text += index === 0 ? inspect(values[index]) : ` ${inspect(values[index])}`;
  }
  return text;
}

/** Log lines and error messages are truncated to this many characters. */
export const TEXT_LENGTH_MAX = 4_000;

export function shorten(text: string, length: number): string {
  return text.length > length ? `${slice(text, 0, length)}…` : text;
}
