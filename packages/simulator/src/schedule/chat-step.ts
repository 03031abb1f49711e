/**
 * The step whose runs have one name, and take messages in a loop. The messages go by that name, before,
 * with and after the starts.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

type ChatDag = Pick<Dag, 'name' | 'nodes' | 'edges' | 'runName'>;

/** One request of the client, which follows the answer to the one before it. */
export interface ChatTurn {
  readonly afterMs: number;
  readonly by: 'request' | 'function';
  /** A run is started, and a function does so in the commit of its message. */
  readonly starts: boolean;
  /** Its number is the message. */
  readonly sends: boolean;
}

export interface ChatStep {
  readonly do: 'chat';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** A run ends when no message has come for so long. */
  readonly timeoutMs: number;
  readonly turns: readonly ChatTurn[];
  /** The round that takes this message throws, and the run is retried. */
  readonly failsAt?: number | undefined;
  /** After this turn the round gets a further node, and the runs are moved. */
  readonly movesAfter?: number | undefined;
}

export const CHAT_FUNCTIONS = { keep: 'keepChat', hear: 'hearChat', send: 'sendToChat' } as const;

/** The answers to a message that finds no run, several, or one that has just ended. */
export const CHAT_REFUSALS: readonly string[] = [
  'invocation-not-found',
  'ambiguous-name',
  'already-resumed',
];

export const CHAT_NAME = 7;
export const CHAT_WAIT = 'r/reply';

/** The result of each round, and of the run. */
export interface ChatLog {
  readonly chat: string;
  /** The turn that has started the run. */
  readonly turn: number;
  readonly heard: readonly number[];
  readonly isOpen: boolean;
}

/** Has the {@link ChatLog} of the run that this turn has started, once that has succeeded. */
export const chatKeyOf = (chat: string, turn: number): Key => `~/${chat}/${turn}/log`;

export const turnNameOf = (chat: string, turn: number): string => `${chat}/${turn}`;

export const chatRoundOf = ({ name, timeoutMs }: ChatStep, hasMore: boolean): ChatDag => ({
  name: `${name}Round`,
  nodes: [
    { id: 'reply', wait: { timeoutMs } },
    { id: 'hear', function: CHAT_FUNCTIONS.hear },
    ...(hasMore ? [{ id: 'more', function: CHAT_FUNCTIONS.keep }] : []),
  ],
  edges: [
    { from: 'reply', to: 'hear', parameter: 'message' },
    ...(hasMore ? [{ from: 'hear', to: 'more', parameter: 'chatLog' }] : []),
  ],
});

export const chatDagOf = (step: ChatStep): ChatDag => ({
  name: step.name,
  runName: 'open.chatLog.name',
  nodes: [
    { id: 'open', function: CHAT_FUNCTIONS.keep },
    { id: 'r', dag: `${step.name}Round`, repeat: { while: 'result.isOpen', into: 'log' } },
    { id: 'close', function: CHAT_FUNCTIONS.keep },
  ],
  edges: [
    { from: 'open', to: 'r', parameter: 'log' },
    { from: 'r', to: 'close', parameter: 'chatLog' },
  ],
});

/** The values of a start, by port. */
export const chatValuesOf = ({ name: chat, failsAt }: ChatStep, turn: number) => ({
  chatLog: { chat, turn, heard: [], isOpen: true, name: CHAT_NAME },
  failsAt: failsAt ?? null,
});
