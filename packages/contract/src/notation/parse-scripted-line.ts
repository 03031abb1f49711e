/**
 * Reads one line of a scripted schedule, or says how to write it.
 */
import {
  commonForms,
  form,
  type Form,
  KEY,
  KEYS,
  NAME,
  parseForms,
  parseKey,
  parseKeys,
} from './grammar.ts';
import type { Literal, Operation, ScriptedLine } from './scripted-line.ts';

const literalOf = (text = ''): Literal => (/^-?\d{1,15}$/u.test(text) ? Number(text) : text);

function putOf(key?: string, value = '', other?: string, wanted?: string): Operation | undefined {
  // A mistyped condition must not pass as a part of the value.
  if (/ if(?: |$)|→/u.test(value) || other?.endsWith('!') === true) return undefined;
  const [, summand, plus] = /^([^\s+]+)\+(\d{1,15})$/u.exec(value) ?? [];
  return {
    kind: 'put',
    key: parseKey(key),
    value:
      summand === undefined ? literalOf(value) : { key: parseKey(summand), plus: Number(plus) },
    onlyIf:
      other === undefined
        ? undefined
        : { key: parseKey(other), value: wanted === 'nothing' ? null : literalOf(wanted) },
  };
}

const operationForms: readonly Form<Operation>[] = [
  ...(['get', 'all', 'argument', 'delete'] as const).map((kind) =>
    form(`${kind} (${KEY})`, (key) => ({ kind, key: parseKey(key) })),
  ),
  form(`put (${KEY})=(.+?)(?: if (${KEY})=(\\S+))?`, putOf),
  form(`count (${KEY}) ([+-]?\\d{1,15})`, (key, add) => ({
    kind: 'count',
    key: parseKey(key),
    add: Number(add),
  })),
  ...(['fail', 'flush'] as const).map((kind) => form(kind, () => ({ kind }))),
];

const runForm = form<ScriptedLine>(
  `(${NAME})(?:\\.(${NAME}))?@(${NAME}) +(.*?)( &)?`,
  (run = '', node, worker = '', rest = '', background) => {
    const operation = parseForms(operationForms, rest);
    const isAwaited = background === undefined;
    return operation && { kind: 'run', run, node: node ?? worker, worker, operation, isAwaited };
  },
);

function edgeOf(text: string): readonly [string, string] {
  const [from = '', to = ''] = text.split('>');
  return [from, to];
}

const forms: readonly Form<ScriptedLine>[] = [
  runForm,
  ...commonForms,
  ...(['init', 'write'] as const).map((kind) =>
    form(`${kind} (${KEY})=(.+)`, (key, value) => ({
      kind,
      key: parseKey(key),
      value: literalOf(value),
    })),
  ),
  form(`warm (${NAME}):(${KEYS})`, (worker = '', keys) => ({
    kind: 'warm',
    worker,
    keys: parseKeys(keys),
  })),
  form(`push(?: (${KEYS})| to (${NAME}))?`, (keys, worker) => ({
    kind: 'push',
    keys: parseKeys(keys),
    worker,
  })),
  form(`replicate (${KEY})`, (key) => ({ kind: 'replicate', key: parseKey(key) })),
  form(`late (${NAME})`, (worker = '') => ({ kind: 'late', worker })),
  form(`clock (${NAME}) ([+-]\\d{1,6})min`, (worker = '', minutes) => ({
    kind: 'clock',
    worker,
    skewMinutes: Number(minutes),
  })),
  ...(['hold', 'lose', 'heal'] as const).map((kind) =>
    form(`${kind} (${NAME})>(${NAME})`, (from = '', to = '') => ({ kind, from, to })),
  ),
  ...(['keep', 'pass'] as const).map((kind) =>
    form(`${kind} (\\S+) to (${NAME})`, (type = '', machine = '') => ({ kind, type, machine })),
  ),
  ...(['backup', 'restore'] as const).map((kind) =>
    form(`${kind} (${NAME})`, (machine = '') => ({ kind, machine })),
  ),
  form('wait (\\d{1,8})', (durationMs) => ({ kind: 'wait', durationMs: Number(durationMs) })),
  form('mark (\\S+)', (mark = '') => ({ kind: 'mark', mark })),
  form(`(${NAME}) continues (${NAME})`, (run = '', earlier = '') => ({
    kind: 'continues',
    run,
    earlier,
  })),
  form(`shape (${NAME}):((?: +${NAME}>${NAME})+)`, (run = '', edges = '') => ({
    kind: 'shape',
    run,
    edges: edges.trim().split(/ +/u).map(edgeOf),
  })),
  form(`owner (${NAME}):(${KEYS})`, (storage = '', keys) => ({
    kind: 'owner',
    storage,
    keys: parseKeys(keys),
  })),
];

/** Returns `undefined` if the line is not in the notation. */
export const parseScriptedLine = (line: string): ScriptedLine | undefined =>
  parseForms(forms, line);

const operationUsages = [
  'get KEY',
  'all KEY',
  'put KEY=VALUE',
  'put KEY=VALUE if KEY=VALUE',
  'count KEY NUMBER',
  'delete KEY',
  'argument KEY',
  'flush',
  'fail',
];
const lineUsages = [
  'init KEY=VALUE',
  'write KEY=VALUE',
  'erase KEY',
  'warm WORKER:KEY',
  'evict WORKER:KEY',
  'push KEY to WORKER',
  'late WORKER',
  'clock MACHINE +60min',
  'crash MACHINE',
  'hold MACHINE>MACHINE',
  'lose MACHINE>MACHINE',
  'heal MACHINE>MACHINE',
  'wait MILLISECONDS',
  'shape RUN: FUNCTION>FUNCTION',
  'replicate KEY',
  'gossip KEY from NODE to NODE',
];

const verbOf = (text: string): string => text.split(' ')[0] ?? '';

/** One sentence on how to repair a line that is not in the notation. */
export function remedyFor(line: string): string {
  if (/^maybe |^\S+ after \S+$/u.test(line))
    return 'Only a program may leave the order open: write the lines in their order.';
  const operation = runForm.pattern.exec(line)?.[4];
  const usages = operation === undefined ? lineUsages : operationUsages;
  const fitting = usages.filter((usage) => verbOf(usage) === verbOf(operation ?? line));
  if (fitting.length > 0) return `Write ${fitting.map((usage) => `"${usage}"`).join(' or ')}.`;
  const verbs = [...new Set(usages.map(verbOf))].join(', ');
  return operation === undefined
    ? `Write "RUN.FUNCTION@WORKER get KEY" or "RUN continues RUN", or begin with one of: ${verbs}.`
    : `After the worker, write one of: ${verbs}.`;
}
