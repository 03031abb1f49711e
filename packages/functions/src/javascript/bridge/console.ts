/**
 * A browser-like `console` whose lines appear in the trace. Groups, counts and timers are reset for
 * each call.
 */
import { currentSlot, writeLine, writeText } from './host.ts';
import { format, inspect } from './inspect.ts';
import {
  ErrorConstructor,
  freeze,
  indexOf,
  isArray,
  keys,
  list,
  now,
  padEnd,
  slice,
  toText,
} from './primordials.ts';

type Values = readonly unknown[];

export interface ConsoleState {
  readonly slot: number;
  readonly nowMs: () => number;
  indent: string;
  readonly counts: Record<string, number>;
  readonly timers: Record<string, number>;
}

const noEntries = () => ({ __proto__: null }) as unknown as Record<string, number>;

export function newConsoleState(slot: number, nowMs: () => number): ConsoleState {
  return { slot, nowMs, indent: '', counts: noEntries(), timers: noEntries() };
}

let state = newConsoleState(0, now);

/** For a host whose calls take turns in one realm. */
export function resumeConsole(saved: ConsoleState): void {
  state = saved;
}

function currentState(): ConsoleState {
  const slot = currentSlot();
  if (state.slot !== slot) state = newConsoleState(slot, now);
  return state;
}

/** Every line of the text gets the indentation of the open groups. */
function indented(text: string, indent: string): string {
  let result = indent;
  let start = 0;
  for (let end = indexOf(text, '\n'); end !== -1; end = indexOf(text, '\n', start)) {
    result += slice(text, start, end + 1) + indent;
    start = end + 1;
  }
  return result + slice(text, start, text.length);
}

function show(level: string, text: string): void {
  const { slot, indent } = currentState();
  writeText(slot, level, indent === '' ? text : indented(text, indent));
}

const writer = (level: string) =>
  freeze((...values: Values) => {
    const { slot, indent } = currentState();
    if (indent === '') writeLine(slot, level, values);
    else show(level, format(values));
  });

const labelOf = (label: unknown): string => (label === undefined ? 'default' : toText(label));

/** The caller's stack, without the platform's frames. */
function trace(values: Values): string {
  const error = new ErrorConstructor(format(values));
  const stack = inspect(error);
  const start = indexOf(stack, '\n    at ');
  const text = error.message === '' ? 'Trace' : `Trace: ${error.message}`;
  return start === -1 ? text : text + slice(stack, start, stack.length);
}

function count(label: unknown): void {
  const { counts } = currentState();
  const name = labelOf(label);
  counts[name] = (counts[name] ?? 0) + 1;
  show('info', `${name}: ${toText(counts[name])}`);
}

function elapsed(label: unknown, values: Values): void {
  const name = labelOf(label);
  const startedMs = currentState().timers[name];
  if (startedMs === undefined) {
    show('warn', `There is no timer ${name}: console.time starts a timer.`);
    return;
  }
  const more = values.length === 0 ? '' : ` ${format(values)}`;
  show('info', `${name}: ${toText(state.nowMs() - startedMs)} ms${more}`);
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const INDEX = '(index)';
const VALUE = 'Value';
const ROWS_MAX = 200;
const CELL_LENGTH_MAX = 40;

function cellOf(value: unknown): string {
  const text = typeof value === 'string' ? value : inspect(value);
  const line = indexOf(text, '\n');
  const first = line === -1 ? text : `${slice(text, 0, line)}…`;
  return first.length > CELL_LENGTH_MAX ? `${slice(first, 0, CELL_LENGTH_MAX - 1)}…` : first;
}

/** Formats `console.table`. Columns are ordered by first appearance. */
function tableOf(data: object, wanted: unknown): string {
  const names = keys(data);
  if (names.length === 0) return inspect(data);
  const columns = list<string>();
  const widths = noEntries();
  const rows = list<Record<string, string>>();
  const put = (row: Record<string, string>, column: string, value: unknown): void => {
    const cell = cellOf(value);
    if (widths[column] === undefined) {
      columns[columns.length] = column;
      widths[column] = column.length;
    }
    if (cell.length > (widths[column] ?? 0)) widths[column] = cell.length;
    row[column] = cell;
  };
  for (let index = 0; index < names.length && index < ROWS_MAX; index += 1) {
    const name = names[index] ?? '';
    const value = (data as Record<string, unknown>)[name];
    const row = { __proto__: null } as unknown as Record<string, string>;
    put(row, INDEX, name);
    if (isObject(value)) {
      const fields = isArray(wanted) ? wanted : keys(value);
      for (let at = 0; at < fields.length; at += 1) {
        const field = toText(fields[at]);
        put(row, field, (value as Record<string, unknown>)[field]);
      }
    } else put(row, VALUE, value);
    rows[index] = row;
  }
  return drawn(columns, widths, rows);
}

function drawn(
  columns: readonly string[],
  widths: Record<string, number>,
  rows: readonly Record<string, string>[],
): string {
  let head = '';
  let line = '';
  for (let at = 0; at < columns.length; at += 1) {
    const column = columns[at] ?? '';
    head += (at === 0 ? '' : ' │ ') + padEnd(column, widths[column] ?? 0);
    line += (at === 0 ? '' : '─┼─') + padEnd('', widths[column] ?? 0, '─');
  }
  let text = `${head}\n${line}`;
  for (let index = 0; index < rows.length; index += 1) {
    text += '\n';
    for (let at = 0; at < columns.length; at += 1) {
      const column = columns[at] ?? '';
      text += (at === 0 ? '' : ' │ ') + padEnd(rows[index]?.[column] ?? '', widths[column] ?? 0);
    }
  }
  return text;
}

function group(...values: Values): void {
  if (values.length > 0) show('info', format(values));
  currentState().indent += '  ';
}

const log = writer('info');
const ignore = freeze(() => {});

/** The console that each instance gets a copy of. Frozen, because the instances of a page share it. */
export const userConsole = freeze({
  debug: writer('debug'),
  log,
  info: log,
  warn: writer('warn'),
  error: writer('error'),
  dir: freeze((value: unknown) => show('info', inspect(value))),
  dirxml: log,
  table: freeze((data: unknown, columns?: unknown) => {
    show('info', isObject(data) ? tableOf(data, columns) : inspect(data));
  }),
  trace: freeze((...values: Values) => show('info', trace(values))),
  assert: freeze((isTrue: unknown, ...values: Values) => {
    if (isTrue) return;
    const text = format(values);
    show('error', text === '' ? 'Assertion failed' : `Assertion failed: ${text}`);
  }),
  count: freeze(count),
  countReset: freeze((label: unknown) => {
    delete currentState().counts[labelOf(label)];
  }),
  group: freeze(group),
  groupCollapsed: freeze(group),
  groupEnd: freeze(() => {
    const open = currentState();
    open.indent = slice(open.indent, 2, open.indent.length);
  }),
  time: freeze((label: unknown) => {
    currentState().timers[labelOf(label)] = state.nowMs();
  }),
  timeLog: freeze((label: unknown, ...values: Values) => elapsed(label, values)),
  timeEnd: freeze((label: unknown) => {
    elapsed(label, list());
    delete currentState().timers[labelOf(label)];
  }),
  clear: ignore,
  profile: ignore,
  profileEnd: ignore,
  timeStamp: ignore,
  createTask: freeze(() => ({ run: (task: () => unknown) => task() })),
});
