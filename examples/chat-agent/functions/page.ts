// GET /chats/{chat}: the same page for every conversation. Its script reads the address.
import { isId, NOT_FOUND } from '../lib/conversation.ts';
import html from '../lib/page.html';

export default function page(chat: unknown) {
  if (!isId(chat)) return NOT_FOUND;
  const headers = { 'content-type': 'text/html; charset=utf-8', 'referrer-policy': 'no-referrer' };
  return { statusCode: 200, headers, body: html };
}
