// Runs after the wait for an approval. `ok` is `null` if nobody has answered in time.
import { endApproval } from '../lib/conversation.ts';
import { actionOf } from '../lib/tools.ts';

export default function act(chat: string, ok: boolean | null, cloud: Cloud) {
  return endApproval(cloud, chat, cloud.invocation.id, (call) => {
    if (ok) return actionOf(call).run(cloud, chat);
    return ok === null ? 'Not done: nobody has approved in time.' : 'Not done: it was declined.';
  });
}
