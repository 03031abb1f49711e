/**
 * Tells on which line of its source a function calls `cloud` or `fetch`, without a stack trace.
 *
 * The host wraps the last argument of each such call in a marker (source/marked-code.ts), which so runs just
 * before the call. The marker notes the function that is about to be called, and only that function takes the
 * line. So a `get` of anything else lends its line to no later call.
 */
import {
  apply,
  defineProperty,
  endsWith,
  ErrorConstructor,
  errorPrototype,
  indexOf,
  parse,
  slice,
  toText,
} from './primordials.ts';

/** Declared by the bridge's script, so that it is no property of `globalThis`. */
// oxlint-disable-next-line no-unused-vars -- only marked code reads it
declare let $line$: typeof mark;

/** Must equal those of source/marked-code.ts. */
const INSERTION_START = '/*$line$*/';
const INSERTION_END = '/**/';

/* oxlint-disable typescript/unbound-method -- these are called through `apply` with their receivers */
const { getOwnPropertyDescriptor } = Object;
const { toString: sourceOf } = Function.prototype;
const { toString: headOf } = errorPrototype;
/* oxlint-enable typescript/unbound-method */

let currentCloud: Readonly<Record<string, unknown>> | undefined;
let callee: unknown;
let calleeLine = 0;

export function noteCloud(cloud: Readonly<Record<string, unknown>>): void {
  currentCloud = cloud;
}

/** In a page calls take turns, so each notes its own `cloud` again when it continues. */
export const notedCloud = (): typeof currentCloud => currentCloud;

/** Runs no getter. */
const ownCloudOf = (owner: unknown): unknown =>
  typeof owner === 'object' && owner !== null
    ? getOwnPropertyDescriptor(owner, 'cloud')?.value
    : undefined;

/**
 * @param subject the called function; with `method` its receiver; with `isOwner` the `x` of `x.cloud.get()`
 */
export function mark(
  argument: unknown,
  line: number,
  subject: unknown,
  method = '',
  isOwner = false,
) {
  if (method === '') callee = subject;
  else if ((isOwner ? ownCloudOf(subject) : subject) === currentCloud)
    callee = currentCloud?.[method];
  else return argument;
  calleeLine = line;
  return argument;
}

/**
 * The line on which `own` is being called, or 0 if that is unknown. It must be the first thing that `own`
 * does.
 */
export function takeLine(own: unknown): number {
  if (callee !== own) return 0;
  callee = undefined;
  return calleeLine;
}

function withoutInsertions(text: string): string {
  let kept = '';
  let from = 0;
  for (
    let at = indexOf(text, INSERTION_START);
    at >= 0;
    at = indexOf(text, INSERTION_START, from)
  ) {
    kept += slice(text, from, at);
    from = indexOf(text, INSERTION_END, at) + INSERTION_END.length;
  }
  return kept + slice(text, from);
}

/** A frame's text, with the column that it has without the insertions. */
function withOwnColumn(
  text: string,
  frame: NodeJS.CallSite,
  insertions: readonly number[],
): string {
  const line = frame.getLineNumber();
  const column = frame.getColumnNumber() ?? 0;
  let own = column;
  for (let at = 0; at < insertions.length; at += 3)
    if (insertions[at] === line && (insertions[at + 1] ?? 0) < column)
      own -= insertions[at + 2] ?? 0;
  const end = text[text.length - 1] === ')' ? ')' : '';
  return slice(text, 0, -(toText(column).length + end.length)) + toText(own) + end;
}

/** The text before the frames, which has the message that the error was made with. */
function stackHead(error: object, frames: string): string {
  try {
    // While V8 formats a stack, it answers this in its own way.
    const { stack } = error as { stack?: unknown };
    return typeof stack === 'string' && endsWith(stack, frames)
      ? slice(stack, 0, stack.length - frames.length)
      : apply<object, [], string>(headOf, error, []);
  } catch {
    return '<error>';
  }
}

/**
 * Lets marked code run, and hides its markers from `toString` and from the columns of stack traces.
 * @param insertions JSON: the line, the column and the length of each
 */
export function connectLines(file: string, insertions: string): void {
  $line$ = mark;
  const replacements = {
    toString(this: unknown): string {
      const shown = this === replacements.toString ? sourceOf : this;
      return withoutInsertions(apply<unknown, [], string>(sourceOf, shown, []));
    },
    prepareStackTrace(error: object, frames: readonly NodeJS.CallSite[]): string {
      const places = parse(insertions) as readonly number[];
      let shifted = '';
      let own = '';
      for (let at = 0; at < frames.length; at += 1) {
        const frame = frames[at] as NodeJS.CallSite;
        // oxlint-disable-next-line typescript/no-base-to-string -- the types lack V8's own `toString`
        const text = `\n    at ${frame.toString()}`;
        shifted += text;
        own += frame.getFileName() === file ? withOwnColumn(text, frame, places) : text;
      }
      return stackHead(error, shifted) + own;
    },
  };
  /* oxlint-disable typescript/unbound-method -- they become methods of their new owners */
  defineProperty(Function.prototype, 'toString', { value: replacements.toString });
  defineProperty(ErrorConstructor, 'prepareStackTrace', {
    value: replacements.prepareStackTrace,
    writable: true,
    configurable: true,
  });
  /* oxlint-enable typescript/unbound-method */
}
