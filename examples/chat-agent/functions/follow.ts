// GET /chats/{chat}/changes: the server sends the conversation now and after each commit.
import { chatKey, isId, NOT_FOUND } from '../lib/conversation.ts';

export default async function follow(chat: unknown, cloud: Cloud) {
  if (!isId(chat)) return NOT_FOUND;
  await cloud.watch(chatKey(chat));
  return null;
}
