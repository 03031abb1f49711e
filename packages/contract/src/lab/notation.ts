/**
 * Converts between moves and the lines of a schedule. `move.ts` describes the notation.
 */
import {
  commonForms,
  form,
  type Form,
  isRemark,
  KEY,
  KEYS,
  NAME,
  parseForms,
  parseKey,
  parseKeys,
  parseValue,
} from '../notation/grammar.ts';
import { isMessageMove, type Move, nodeOperations } from './move.ts';

/** The lines that are steps, without blank lines and comments. */
export const scheduleLines = (schedule: string): string[] =>
  schedule
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !isRemark(line));

const formatKey = (key: string): string => (/^[^\s",=]+$/u.test(key) ? key : JSON.stringify(key));
const formatKeys = (keys: readonly string[]): string => keys.map(formatKey).join(',');

export function formatMove(move: Move): string {
  switch (move.kind) {
    case 'node':
      return `${move.run}.${move.node}@${move.worker} ${move.operation} ${formatKeys(move.keys)}`.trimEnd();
    case 'push':
      return `push ${formatKeys(move.keys)} to ${move.worker}`;
    case 'gossip':
      return `gossip ${formatKey(move.key)} from ${move.from} to ${move.to}`;
    case 'notice':
      return `notice ${move.run} to ${move.worker}`;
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
    case 'resume':
      return `resume ${move.run}.${move.node}=${JSON.stringify(move.value)}`;
    case 'signal':
      return `signal ${move.from}>${move.run} ${move.action}`;
    case 'wait':
      return move.durationMs === undefined ? 'wait' : `wait ${move.durationMs}`;
  }
}

const forms: readonly Form<Move>[] = [
  ...commonForms,
  // A scripted schedule's `put k=2` is accepted, but the function decides the value.
  form(
    `(${NAME})\\.(${NAME})@(${NAME}) (\\w+)(?: (${KEYS})(?:=.+)?)?`,
    (run = '', node = '', worker = '', verb, keys) => {
      const operation = nodeOperations.find((known) => known === verb);
      return operation && { kind: 'node', run, node, worker, operation, keys: parseKeys(keys) };
    },
  ),
  form(`trigger (${NAME})\\.(${NAME})>(${NAME})`, (run = '', from = '', to = '') => ({
    kind: 'trigger',
    run,
    from,
    to,
  })),
  form(`notice (${NAME}) to (${NAME})`, (run = '', worker = '') => ({
    kind: 'notice',
    run,
    worker,
  })),
  form(`mail (${NAME}\\.${NAME})>(${NAME}\\.${NAME})`, (from = '', to = '') => ({
    kind: 'mail',
    from,
    to,
  })),
  ...(['hold', 'release', 'drop'] as const).map((kind) =>
    form(`${kind} ((?:push|gossip|notice|trigger|mail) .+)`, (rest = '') => {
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
  form(`resume (${NAME})\\.([^\\s=]+)(?:=(.+))?`, (run = '', node = '', value = 'null') => ({
    kind: 'resume',
    run,
    node,
    value: parseValue(value),
  })),
  ...(['resume', 'cancel'] as const).map((action) =>
    form(`signal (${NAME}\\.${NAME})>(${NAME}) ${action}`, (from = '', run = '') => ({
      kind: 'signal' as const,
      from,
      run,
      action,
    })),
  ),
  form('wait', () => ({ kind: 'wait' })),
  form('wait (\\d{1,6})', (durationMs) => ({ kind: 'wait', durationMs: Number(durationMs) })),
];

/** Returns `undefined` if the line is not in the notation. */
export function parseMove(line: string): Move | undefined {
  return parseForms(forms, line);
}
