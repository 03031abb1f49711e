/** The choices of a play in the order of their digits, and the words for them. Pure. */
import {
  type Experiment,
  formatMove,
  isMessageMove,
  type LabChoice,
  type Move,
  type PlayResult,
} from '@stormglass/contract/lab';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { cellOfMove } from './cells.ts';

export const DIGIT_MAX = 9;

export function trayEntries(
  { workers }: Experiment,
  { choices, runs }: PlayResult,
): readonly LabChoice[] {
  const crashes = workers.map((worker) => {
    const move = { kind: 'crash', worker } as const;
    return { move, worker, line: formatMove(move) };
  });
  return runs.some(({ status }) => status === 'running') ? [...choices, ...crashes] : choices;
}

function keyOf(move: Move): string | undefined {
  if ('message' in move) return keyOf(move.message);
  if ('keys' in move) return move.keys.length === 1 ? move.keys[0] : undefined;
  return 'key' in move ? move.key : undefined;
}

const dispositionWords = { hold: 'is held back', release: 'is on its way again', drop: 'is lost' };

export function moveSentence(move: Move): Sentence {
  const key = keyOf(move);
  if ('message' in move) {
    const { message } = move;
    const disposition = dispositionWords[move.kind];
    if (message.kind === 'gossip')
      return [
        `${message.from}’s gossip about `,
        { key: message.key },
        ` for ${message.to} ${disposition}`,
      ];
    if (message.kind === 'notice')
      return [`The commit notice of ${message.run} for ${message.worker} ${disposition}`];
    return message.kind === 'push'
      ? [
          'The update of ',
          key === undefined ? `${message.keys.length} keys` : { key },
          ` for ${message.worker} ${disposition}`,
        ]
      : [
          `${message.from}’s ${message.kind === 'mail' ? 'message' : 'result'} for ${message.to} ${disposition}`,
        ];
  }
  const { label } = cellOfMove(move);
  if (key === undefined) return [label];
  return move.kind === 'push'
    ? [{ key }, label.slice(key.length)]
    : [label.slice(0, -key.length), { key }];
}

export function choiceDetail({ move, worker, from, source }: LabChoice): string | undefined {
  if (move.kind === 'gossip') return 'gossip';
  if (isMessageMove(move)) return `sent by ${from}`;
  if (move.kind === 'wait') return 'until a retry or a timeout';
  if (move.kind === 'resume' && move.value === null) return 'as by its timeout';
  if (move.kind !== 'node') return undefined;
  if (source === undefined) return `on ${worker}`;
  return {
    'own-writes': 'from this run’s own writes',
    cache: `from ${worker}’s cache`,
    store: 'from the store',
  }[source];
}
