// The `onFailure` of an approval. A call without a result would block its conversation for ever.
import { endApproval } from '../lib/conversation.ts';

export default function giveUp(invocation: string, args: { act: { chat: string } }, cloud: Cloud) {
  return endApproval(
    cloud,
    args.act.chat,
    invocation,
    () => 'The tool has failed or was cancelled.',
  );
}
