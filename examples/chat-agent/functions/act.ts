// Runs after the wait for an approval. `answer` is `null` if nobody has answered in time.
import { endApproval } from '../lib/conversation.ts';
import { actionOf } from '../lib/tools.ts';

export default function act(chat: string, answer: { ok?: unknown } | null, cloud: Cloud) {
  return endApproval(cloud, chat, cloud.invocation.id, (call) => {
    if (answer?.ok === true) return actionOf(call).run(cloud, chat);
    return answer === null
      ? 'Not done: nobody has approved in time.'
      : 'Not done: it was declined.';
  });
}
