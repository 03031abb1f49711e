/** Renders a sentence with its keys as code. */
import type { Sentence } from '../../base/text/event-sentence.ts';

export function SentenceView({ sentence }: { readonly sentence: Sentence }) {
  return sentence.map((part, at) =>
    typeof part === 'string' ? part : <code key={at}>{part.key}</code>,
  );
}
