/**
 * Judges resumes by name by what the runs have received (docs/internals/runs.md#names).
 */
import type { SimHistory } from '../history/history.ts';
import {
  CHAT_REFUSALS,
  chatKeyOf,
  type ChatLog,
  type ChatStep,
  turnNameOf,
} from '../schedule/chat-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { hasChangedController } from './check-accepted.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

/** A message, as its client knows it. */
interface Message {
  readonly turn: number;
  /** `taken`: answered with 202, or committed, before the next turn began. */
  readonly disposition: 'taken' | 'refused' | 'unknown';
  /**
   * Its request was refused, or its sender needs attention. `undefined` if the history has lost the sender.
   */
  readonly isTold: boolean | undefined;
}

function messageOf(history: SimHistory, name: string, turn: number): Message {
  const tries = history
    .filter((one) => one.kind === 'requested')
    .filter((one) => one.what === 'chat message' && one.name === name);
  const [last] = tries.slice(-1);
  if (last !== undefined) {
    const isRefused = CHAT_REFUSALS.includes(last.outcome);
    // An earlier try may have been taken by a run that is gone without a record.
    const disposition =
      last.outcome === 'ok' ? 'taken' : isRefused && tries.length === 1 ? 'refused' : 'unknown';
    return { turn, disposition, isTold: isRefused };
  }
  const seen = history.filter((one) => one.kind === 'looked-up').filter((one) => one.name === name);
  const atRest = seen.find(({ isLast, status }) => isLast && status !== undefined);
  const hasCommitted = seen.some(({ isLast, status }) => !isLast && status === 'succeeded');
  return {
    turn,
    disposition: hasCommitted ? 'taken' : 'unknown',
    isTold: atRest && atRest.needsPerson === true,
  };
}

function* wrongMessages(
  history: SimHistory,
  step: ChatStep,
  values: ReadonlyMap<string, string>,
  meet: Meet,
): Generator<string> {
  const { name, turns } = step;
  const logs = turns.flatMap((_, turn): ChatLog[] => {
    const text = values.get(chatKeyOf(name, turn));
    return text === undefined ? [] : [JSON.parse(text)];
  });
  const heard = logs.flatMap((log) => log.heard);
  const messages = turns.flatMap(({ sends }, turn) =>
    sends ? messageOf(history, turnNameOf(name, turn), turn) : [],
  );
  const runs = history.filter((one) => one.kind === 'looked-up').filter((one) => one.name === name);
  const hasLeftValues = runs.some(({ needsPerson }) => needsPerson);
  // A failed run that the history has forgotten gets no retry.
  const mayLackRuns = history.some(({ kind }) => kind === 'history-full');
  for (const { turn, disposition, isTold } of messages) {
    const times = heard.filter((one) => one === turn).length;
    if (times > 1) yield `has received the message ${turn} ${times} times`;
    if (times > 0 && disposition === 'refused')
      yield `has received the message ${turn}, which was refused`;
    if (
      times === 0 &&
      disposition === 'taken' &&
      isTold === false &&
      !hasLeftValues &&
      !mayLackRuns
    )
      yield `has not received the message ${turn}, and nobody was told`;
    meet('a resume for no run or for several is told of', times === 0 && isTold === true);
  }
  const isTaken = (turn: number): boolean =>
    messages.some((message) => message.turn === turn && message.disposition === 'taken');
  for (const log of logs) {
    const taken = log.heard.filter(isTaken);
    if (taken.some((turn, at) => turn < (taken[at - 1] ?? 0)))
      yield `has received its messages in the order ${taken.join(', ')}`;
    const [first] = taken;
    const isAlone = turns.filter(({ starts }) => starts).length === 1;
    // While the only run takes a later message, none since its start can have found it absent. A run has no
    // address from its failure until its retry.
    const until = Math.min(taken.at(-1) ?? 0, step.failsAt ?? Infinity);
    const passed = messages.find(
      ({ turn, disposition }) =>
        turn >= log.turn && turn < until && disposition !== 'unknown' && !log.heard.includes(turn),
    );
    if (isAlone && passed !== undefined)
      yield `has not received the message ${passed.turn}, which followed its start`;
    const isOfOneCommit = turns[log.turn]?.by === 'function' && first === log.turn;
    meet('a resume by name reaches the start of its own commit', isOfOneCommit);
    meet(
      'messages keep their order across a change of controller',
      taken.length > 2 && hasChangedController(history, 0, Infinity),
    );
  }
}

export function checkChats(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  if (values === undefined) return [];
  return clients
    .flat()
    .filter((step) => step.do === 'chat')
    .flatMap((step) =>
      Array.from(wrongMessages(history, step, values, meet), (sentence) => ({
        kind: 'named-run',
        sentence: `${step.name} ${sentence}`,
      })),
    );
}
