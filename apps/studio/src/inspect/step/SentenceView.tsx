/** Renders a sentence with its keys as code. */
import { useDrawnText } from '../../base/blocks/drawn-names.ts';
import type { Sentence } from '../../base/text/event-sentence.ts';

export function SentenceView({ sentence }: { readonly sentence: Sentence }) {
  const drawn = useDrawnText();
  return sentence.map((part, at) =>
    typeof part === 'string' ? drawn(part) : <code key={at}>{part.key}</code>,
  );
}
