// GET /: leads to a new conversation. Nothing is stored before its first message.
export default function newChat() {
  const location = `chats/${crypto.randomUUID().replaceAll('-', '')}`;
  return { statusCode: 303, headers: { location, 'cache-control': 'no-store' } };
}
