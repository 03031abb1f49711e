// POST /chats/{chat}/decisions: answers the open approval. Of several answers the first counts.
import { chatKey, type Conversation, isId, NOT_FOUND, refusal } from '../lib/conversation.ts';

export default async function decide(chat: unknown, run: unknown, ok: unknown, cloud: Cloud) {
  if (!isId(chat)) return NOT_FOUND;
  if (typeof ok !== 'boolean') return refusal(400, '"ok" is true or false.');
  // The default level is `serializable`, so this read is never older than the page.
  const approval = (await cloud.get<Conversation>(chatKey(chat)))?.approval;
  if (approval === undefined || approval.run !== run)
    return refusal(409, 'That question is no longer open.');
  await cloud.resume(approval.run, 'approve', { ok });
  return { statusCode: 202 };
}
