// Results go to standard output, and all else to standard error.

/** Control characters but tabs and line breaks. A function's text must not steer the reader's terminal. */
const CONTROLS = /(?![\t\n])\p{Cc}/gu;

/**
 * @param {NodeJS.WriteStream} stream
 * @param {string} text
 * @returns {Promise<void>} resolves when the system has taken the text
 */
function writeLine(stream, text) {
  const shown = stream.isTTY
    ? text.replaceAll(CONTROLS, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : text;
  return new Promise((resolve) => void stream.write(`${shown}\n`, () => resolve()));
}

/** @param {string} text */
export const print = (text) => writeLine(process.stdout, text);

/** @param {string} text */
export const remark = (text) => writeLine(process.stderr, text);

/**
 * Prints a table without a head.
 *
 * @param {readonly (readonly string[])[]} rows
 * @param {string} whenEmpty a remark
 */
export function printRows(rows, whenEmpty) {
  if (rows.length === 0) return remark(whenEmpty);
  /** @param {string} cell @param {number} column */
  const padded = (cell, column) =>
    cell.padEnd(Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return print(rows.map((row) => row.map(padded).join('  ').trimEnd()).join('\n'));
}

/**
 * The lines of a JavaScript stack or a Python traceback, without the error's message.
 *
 * @param {{ stack?: string } | undefined} error
 */
export function framesOf(error) {
  const stack = error?.stack ?? '';
  const traceback = /^Traceback \(most recent call last\):(?:\n {2}.*)+/u.exec(stack)?.[0];
  return traceback?.split('\n') ?? stack.split('\n').filter((line) => /^\s+at /u.test(line));
}

/**
 * Indented for a person, and on one line for a program.
 *
 * @param {unknown} value
 */
export const printValue = (value) =>
  print(JSON.stringify(value ?? null, undefined, process.stdout.isTTY ? 2 : 0));

/**
 * @param {import('./command-failure.mjs').CommandFailure} failure
 * @param {boolean} isJson
 */
export async function report({ message, problem }, isJson) {
  if (isJson) await print(JSON.stringify(problem));
  const frames = framesOf(problem.error);
  // The message has the first of them.
  const others =
    problem.errors?.slice(1).map((error) => `  ${error.field}: ${error.message}`) ?? [];
  await remark([message, ...others, ...frames].join('\n'));
}

/** A reader that has had enough, such as `head`, ends the command quietly. */
export function endWithReader() {
  process.stdout.on('error', (/** @type {NodeJS.ErrnoException} */ error) => {
    const isClosed = error.code === 'EPIPE' || error.code === 'ECONNRESET';
    if (!isClosed) console.error(`Standard output cannot be written: ${error.message}`);
    process.exit(isClosed ? (process.exitCode ?? 0) : 1);
  });
  process.stderr.on('error', () => undefined);
}

/** For the commands that run until they are ended, which is then no failure. */
export function endOnSignal() {
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(0));
}
