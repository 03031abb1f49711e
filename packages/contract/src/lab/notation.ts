/**
 * Converts between moves and the lines of a schedule. `move.ts` describes the notation.
 */
import { isMessageMove, type Move, nodeOperations } from './move.ts';

/** The lines that are steps, without blank lines and comments. */
export const scheduleLines = (schedule: string): string[] =>
  schedule
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

const formatKey = (key: string): string => (/^[^\s",=]+$/u.test(key) ? key : JSON.stringify(key));
const formatKeys = (keys: readonly string[]): string => keys.map(formatKey).join(',');

export function formatMove(move: Move): string {
  switch (move.kind) {
    case 'node':
      return `${move.run}.${move.node}@${move.worker} ${move.operation} ${formatKeys(move.keys)}`.trimEnd();
    case 'push':
      return `push ${formatKeys(move.keys)} to ${move.worker}`;
    case 'trigger':
      return `trigger ${move.run}.${move.from}>${move.to}`;
    case 'mail':
      return `mail ${move.from}>${move.to}`;
    case 'hold':
    case 'release':
    case 'drop':
      return `${move.kind} ${formatMove(move.message)}`;
    case 'start':
      return `start ${move.run}`;
    case 'write':
      return `write ${formatKey(move.key)}${move.value === undefined ? '' : `=${JSON.stringify(move.value)}`}`;
    case 'erase':
      return `erase ${formatKey(move.key)}`;
    case 'evict':
      return `evict ${move.worker}:${formatKeys(move.keys)}`;
    case 'crash':
      return `crash ${move.worker}`;
    case 'wait':
      return move.durationMs === undefined ? 'wait' : `wait ${move.durationMs}`;
  }
}

const NAME = String.raw`[^\s.@>:]+`;
const KEY = String.raw`(?:"(?:[^"\\]|\\.)*"|[^\s",=]+)`;
const KEYS = `${KEY}(?:,${KEY})*`;
const everyKey = new RegExp(KEY, 'gu');

function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

const parseKey = (text = ''): string => (text.startsWith('"') ? String(parseValue(text)) : text);
const parseKeys = (text = ''): string[] => (text.match(everyKey) ?? []).map((key) => parseKey(key));

const form = (pattern: string, build: (...groups: (string | undefined)[]) => Move | undefined) => ({
  pattern: new RegExp(`^${pattern}$`, 'su'),
  build,
});

const forms = [
  // A scripted schedule's `put k=2` is accepted, but the function decides the value.
  form(
    `(${NAME})\\.(${NAME})@(${NAME}) (\\w+)(?: (${KEYS})(?:=.+)?)?`,
    (run = '', node = '', worker = '', verb, keys) => {
      const operation = nodeOperations.find((known) => known === verb);
      return operation && { kind: 'node', run, node, worker, operation, keys: parseKeys(keys) };
    },
  ),
  form(`push (${KEYS}) to (${NAME})`, (keys, worker = '') => ({
    kind: 'push',
    keys: parseKeys(keys),
    worker,
  })),
  form(`trigger (${NAME})\\.(${NAME})>(${NAME})`, (run = '', from = '', to = '') => ({
    kind: 'trigger',
    run,
    from,
    to,
  })),
  form(`mail (${NAME}\\.${NAME})>(${NAME}\\.${NAME})`, (from = '', to = '') => ({
    kind: 'mail',
    from,
    to,
  })),
  ...(['hold', 'release', 'drop'] as const).map((kind) =>
    form(`${kind} ((?:push|trigger|mail) .+)`, (rest = '') => {
      const message = parseMove(rest);
      return message !== undefined && isMessageMove(message) ? { kind, message } : undefined;
    }),
  ),
  form(`start (${NAME})`, (run = '') => ({ kind: 'start', run })),
  form(`write (${KEY})`, (key) => ({ kind: 'write', key: parseKey(key) })),
  form(`write (${KEY})=(.+)`, (key, value = '') => ({
    kind: 'write',
    key: parseKey(key),
    value: parseValue(value),
  })),
  form(`erase (${KEY})`, (key) => ({ kind: 'erase', key: parseKey(key) })),
  form(`evict (${NAME}):(${KEYS})`, (worker = '', keys) => ({
    kind: 'evict',
    worker,
    keys: parseKeys(keys),
  })),
  form(`crash (${NAME})`, (worker = '') => ({ kind: 'crash', worker })),
  form('wait', () => ({ kind: 'wait' })),
  form('wait (\\d{1,6})', (durationMs) => ({ kind: 'wait', durationMs: Number(durationMs) })),
];

/** Returns `undefined` if the line is not in the notation. */
export function parseMove(line: string): Move | undefined {
  for (const { pattern, build } of forms) {
    const match = pattern.exec(line);
    if (match !== null) return build(...match.slice(1));
  }
  return undefined;
}
