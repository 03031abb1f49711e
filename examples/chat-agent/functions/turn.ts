// POST /chats/{chat}/messages: takes a message, and streams the answer. Without a message it continues
// after a tool's result. Its limit in stormglass.json lets one turn of a conversation run at a time.
import {
  chatKey,
  type Conversation,
  EMPTY,
  isId,
  NOT_FOUND,
  openCall,
  refusal,
  resultOf,
} from '../lib/conversation.ts';
import { askModel } from '../lib/model.ts';
import { actionOf } from '../lib/tools.ts';

const TEXT_MAX = 4_000;
const MODEL_CALLS_MAX = 8;
const MESSAGES_PER_DAY = 2_000;
const DAY_MS = 86_400_000;

// No generator itself, so that it can still refuse with a status.
export default async function turn(
  chat: unknown,
  cloud: Cloud,
  id: unknown = null,
  text: unknown = null,
) {
  if (!isId(chat)) return NOT_FOUND;
  const isValid =
    isId(id) && typeof text === 'string' && text.trim() !== '' && text.length <= TEXT_MAX;
  if (!isValid && (id !== null || text !== null))
    return refusal(
      400,
      `A message has an id of 32 hex digits, and text of up to ${TEXT_MAX} characters.`,
    );

  if (isValid && !(await takeFromBudget(cloud)))
    return refusal(403, 'The assistant has answered all that it may today. Come back tomorrow.');

  // A limit is no lock. This update locks the conversation for the turn, so no conflict breaks its stream.
  const saved = await cloud.update<Conversation>(chatKey(chat), (now = EMPTY) => now);
  const messages = [...saved.messages];
  if (isValid && !messages.some((message) => message.role === 'user' && message.id === id)) {
    if (openCall(messages) !== undefined)
      return refusal(
        409,
        'The conversation is busy: a tool call waits for its approval or its result.',
      );
    messages.push({ role: 'user', content: text, id });
  }
  return toTheEnd(answer(cloud, chat, { ...saved, messages }));
}

/** All conversations share the budget. The commit frees its key, or they would stream one after another. */
async function takeFromBudget(cloud: Cloud) {
  const key = `budget/${new Date().toISOString().slice(0, 10)}`;
  const used = await cloud.update<number>(key, (count = 0) => count + 1, { ttlMs: 2 * DAY_MS });
  await cloud.commit();
  return used <= MESSAGES_PER_DAY;
}

/** Calls the model and its tools, until the model has answered or a person must approve. */
async function* answer(cloud: Cloud, chat: string, conversation: Conversation) {
  const { messages } = conversation;
  let modelCalls = 0;
  while (conversation.approval === undefined) {
    const call = openCall(messages);
    if (call !== undefined) {
      const { question, run } = actionOf(call);
      if (question === undefined) messages.push(resultOf(call, await run(cloud, chat)));
      // A DAG with a wait cannot stream, so the wait has a run of its own.
      else
        conversation.approval = {
          run: await cloud.start('approval', { chat, question }),
          question,
        };
      continue;
    }
    const last = messages.at(-1);
    if (last === undefined || last.role === 'assistant') break;
    if ((modelCalls += 1) > MODEL_CALLS_MAX) throw new Error('The model keeps calling tools.');
    const message = yield* askModel(cloud, messages);
    messages.push(message);
    if (message.content && openCall(messages) !== undefined) yield '\n\n';
  }
  await cloud.update(chatKey(chat), () => conversation);
}

/** A caller who hangs up ends this generator. The answer is then finished and saved all the same. */
async function* toTheEnd(tokens: AsyncGenerator<string>) {
  try {
    for (let next = await tokens.next(); !next.done; next = await tokens.next()) yield next.value;
  } finally {
    while (!(await tokens.next()).done);
  }
}
