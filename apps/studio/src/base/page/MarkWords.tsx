/** A run's marks without their keys and links, for a list that has one line for the run. */
import type { MarkWord } from '../text/mark-words.ts';
import badges from '../ui/Badge.module.css';

export const MarkWords = ({ words }: { readonly words: readonly MarkWord[] }) =>
  words.map(({ text, tone, keys }) => (
    <span key={text} className={badges['badge']} data-tone={tone} title={keys.join(', ')}>
      {text}
    </span>
  ));
