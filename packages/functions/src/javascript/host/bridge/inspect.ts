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

interface Page {
  text: string;
  /** The ancestors of the current value, for detecting cycles. */
  readonly around: object[];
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

const isFull = (page: Page): boolean => page.text.length > LENGTH_MAX;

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

function writeError(page: Page, error: Error): void {
  page.text += stackOf(error);
  const { cause, errors } = error as { cause?: unknown; errors?: unknown };
  const names = keys(error);
  let isOpen = false;
  for (let index = 0; index < names.length && !isFull(page); index += 1) {
    const name = names[index] ?? '';
    if (name === 'cause' || name === 'errors' || name === 'stack' || name === 'message') continue;
    page.text += `${isOpen ? ',' : ' {'}${stringify(name)}:`;
    write(page, (error as unknown as Record<string, unknown>)[name]);
    isOpen = true;
  }
  if (isOpen) page.text += '}';
  if (isArray(errors)) {
    for (let index = 0; index < errors.length && !isFull(page); index += 1) {
      page.text += `\n  [${toText(index)}] `;
      write(page, errors[index]);
    }
  }
  if (cause === undefined) return;
  page.text += '\nCaused by ';
  write(page, cause);
}

function writeElements(page: Page, elements: ArrayLike<unknown>): void {
  page.text += '[';
  for (let index = 0; index < elements.length && !isFull(page); index += 1) {
    if (index > 0) page.text += ',';
    write(page, elements[index]);
  }
  page.text += ']';
}

function writeMap(page: Page, map: Map<unknown, unknown>): void {
  let size = 0;
  const inside: Page = { text: '', around: page.around };
  forEachOfMap(map, (value, key) => {
    size += 1;
    if (isFull(inside)) return;
    if (size > 1) inside.text += ',';
    write(inside, key);
    inside.text += ' => ';
    write(inside, value);
  });
  page.text += `Map(${toText(size)}) {${inside.text}}`;
}

function writeSet(page: Page, set: Set<unknown>): void {
  let size = 0;
  const inside: Page = { text: '', around: page.around };
  forEachOfSet(set, (value) => {
    size += 1;
    if (isFull(inside)) return;
    if (size > 1) inside.text += ',';
    write(inside, value);
  });
  page.text += `Set(${toText(size)}) {${inside.text}}`;
}

function writeProperties(page: Page, value: object): void {
  const names = keys(value);
  page.text += '{';
  for (let index = 0; index < names.length && !isFull(page); index += 1) {
    const name = names[index] ?? '';
    page.text += `${index > 0 ? ',' : ''}${stringify(name)}:`;
    write(page, (value as Record<string, unknown>)[name]);
  }
  page.text += '}';
}

/** `''` for plain objects. */
function classNameOf(value: object): string {
  const prototype: unknown = getPrototypeOf(value);
  if (prototype === objectPrototype || prototype === null) return '';
  const { constructor } = value as { constructor?: unknown };
  const name = typeof constructor === 'function' ? readText(constructor, 'name') : '';
  return name === 'Object' ? '' : name;
}

function writeObject(page: Page, value: object): void {
  if (isError(value)) {
    writeError(page, value);
    return;
  }
  if (isArray(value)) {
    writeElements(page, value);
    return;
  }
  const typed = typedArrayName(value);
  if (typed !== undefined) {
    const elements = value as unknown as ArrayLike<unknown>;
    page.text += `${toText(typed)}(${toText(elements.length)}) `;
    writeElements(page, elements);
    return;
  }
  if (isPrototypeOf(datePrototype, value)) {
    page.text += toIsoText(value as Date);
    return;
  }
  const name = classNameOf(value);
  switch (describeKind(value)) {
    case '[object Map]':
      writeMap(page, value as Map<unknown, unknown>);
      return;
    case '[object Set]':
      writeSet(page, value as Set<unknown>);
      return;
    case '[object RegExp]':
      page.text += toText(value);
      return;
    case '[object URL]':
    case '[object URLSearchParams]':
      page.text += `${name} ${stringify(toText(value))}`;
      return;
    case '[object ArrayBuffer]':
      page.text += `ArrayBuffer(${toText(arrayBufferLengthOf(value))})`;
      return;
    case '[object Promise]':
    case '[object WeakMap]':
    case '[object WeakSet]':
      page.text += `${name} {…}`;
      return;
    default:
      if (name !== '') page.text += `${name} `;
      writeProperties(page, value);
  }
}

function writeFunction(page: Page, value: object): void {
  const name = readText(value, 'name');
  page.text += name === '' ? '[function]' : `[function ${name}]`;
}

function write(page: Page, value: unknown): void {
  switch (typeof value) {
    case 'string':
      page.text += stringify(value.length > LENGTH_MAX ? slice(value, 0, LENGTH_MAX) : value);
      return;
    case 'number':
      page.text += value === 0 && 1 / value < 0 ? '-0' : toText(value);
      return;
    case 'bigint':
      page.text += `${toText(value)}n`;
      return;
    case 'function':
      writeFunction(page, value);
      return;
    case 'object':
      if (value !== null) break;
      page.text += 'null';
      return;
    default:
      page.text += toText(value);
      return;
  }
  const { around } = page;
  for (let index = 0; index < around.length; index += 1) {
    if (around[index] !== value) continue;
    page.text += '[Circular]';
    return;
  }
  if (around.length >= DEPTH_MAX) {
    page.text += '…';
    return;
  }
  around[around.length] = value;
  writeObject(page, value);
  around.length -= 1;
}

/** Nested strings are quoted; a top-level string is returned unchanged. */
export function inspect(value: unknown): string {
  if (typeof value === 'string') return value;
  const page: Page = { text: '', around: list() };
  try {
    write(page, value);
  } catch {
    return page.text === '' ? '[a value that cannot be shown]' : `${page.text}…`;
  }
  return page.text;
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
