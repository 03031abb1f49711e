export interface ToolCall {
  id: string;
  type: 'function';
  function: { name: string; arguments: string };
}

/** As the chat API has them, except `id`: the page chooses that, so that a repeated message counts once. */
export type Message =
  | { role: 'user'; content: string; id: string }
  | { role: 'assistant'; content: string | null; tool_calls?: ToolCall[] }
  | { role: 'tool'; content: string; tool_call_id: string };

export interface Conversation {
  messages: Message[];
  /** The run that waits for a person's answer about the first open call. */
  approval?: { run: string; question: string };
}

export const EMPTY: Conversation = { messages: [] };

export const chatKey = (chat: string) => `chats/${chat}`;

/** A conversation's id is its only protection, so short ones are refused. */
export const isId = (id: unknown): id is string =>
  typeof id === 'string' && /^[0-9a-f]{32}$/u.test(id);

export const refusal = (statusCode: number, detail: string) => ({ statusCode, body: { detail } });

export const NOT_FOUND = refusal(404, 'There is no such conversation.');

/** The first tool call without a result. Results follow their calls in order, with nothing between. */
export function openCall(messages: Message[]): ToolCall | undefined {
  const at = messages.findLastIndex(({ role }) => role !== 'tool');
  const asking = messages[at];
  return asking?.role === 'assistant' ? asking.tool_calls?.[messages.length - 1 - at] : undefined;
}

export const resultOf = (call: ToolCall, content: string): Message => ({
  role: 'tool',
  content,
  tool_call_id: call.id,
});

/**
 * Gives the call that `run` has asked about its result, and lets the model continue. Any other run, such as
 * a rerun from the studio, does nothing.
 */
export async function endApproval(
  cloud: Cloud,
  chat: string,
  run: string,
  outcome: (call: ToolCall) => Promise<string> | string,
): Promise<void> {
  const key = chatKey(chat);
  const { messages, approval } = await cloud.update<Conversation>(key, (now = EMPTY) => now);
  const call = openCall(messages);
  if (approval?.run !== run || call === undefined) return;
  const result = resultOf(call, await outcome(call));
  await cloud.update<Conversation>(key, () => ({ messages: [...messages, result] }));
  await cloud.start('turn', { chat });
}
