// Speaks the chat-completions API, which most servers of language models have.
import type { Message, ToolCall } from './conversation.ts';
import { TOOL_DEFINITIONS } from './tools.ts';

const SYSTEM = {
  role: 'system',
  content: 'You serve in a tea shop. Answer briefly, in plain text.',
};

interface Choice {
  delta?: {
    content?: string | null;
    tool_calls?: { index?: number; id?: string; function?: Partial<ToolCall['function']> }[] | null;
  };
  finish_reason?: string | null;
}

/** Yields the tokens of the model's next message, and returns that message. */
export async function* askModel(
  cloud: Cloud,
  messages: Message[],
): AsyncGenerator<string, Message> {
  const response = await fetch(
    `${process.env['MODEL_URL']?.replace(/\/$/u, '')}/chat/completions`,
    {
      method: 'POST',
      headers: {
        authorization: `Bearer ${cloud.secret('MODEL_KEY')}`,
        'content-type': 'application/json',
      },
      body: JSON.stringify({
        model: process.env['MODEL'],
        stream: true,
        tools: TOOL_DEFINITIONS,
        messages: [SYSTEM, ...messages.map((message) => ({ ...message, id: undefined }))],
      }),
    },
  );
  if (!response.ok || response.body === null)
    throw new Error(`The model answered ${response.status}: ${await response.text()}`);

  let content = '';
  let isFinished = false;
  const calls = new Map<number, ToolCall>();
  for await (const data of eventsOf(response.body)) {
    if (data === '[DONE]') continue;
    const { choices, error } = JSON.parse(data) as { choices?: Choice[]; error?: unknown };
    if (error) throw new Error(`The model has failed: ${JSON.stringify(error)}`);
    const { delta, finish_reason: reason } = choices?.[0] ?? {};
    if (reason) isFinished = true;
    for (const { index = calls.size, id, function: part } of delta?.tool_calls ?? []) {
      const call = calls.get(index) ?? {
        id: '',
        type: 'function',
        function: { name: '', arguments: '' },
      };
      call.id ||= id ?? '';
      call.function.name ||= part?.name ?? '';
      call.function.arguments += part?.arguments ?? '';
      calls.set(index, call);
    }
    if (delta?.content) {
      content += delta.content;
      yield delta.content;
    }
  }
  // Half an answer must not be saved as a whole one.
  if (!isFinished) throw new Error('The answer of the model has been interrupted.');
  if (calls.size === 0) return { role: 'assistant', content };
  return { role: 'assistant', content: content || null, tool_calls: [...calls.values()] };
}

/** The data of each server-sent event. A chunk may end anywhere, also inside a character. */
async function* eventsOf(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of body) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (line.startsWith('data:')) yield line.slice(5).trim();
  }
}
