/** A node's sentence, and the text of a mark. */
import type { NodeId } from '@stormglass/core';
import { performGesture } from '../../base/document/document-store.ts';
import type { Sentence } from './sentence.ts';
import styles from './Words.module.css';

/** Sets what stands between backticks as code. */
export const withCode = (text: string) =>
  text.split('`').map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));

interface SentenceWordsProps {
  readonly sentence: Sentence;
  /** The node whose `or` and `and` can be pressed. Absent for a sentence that is only shown. */
  readonly node?: NodeId;
}

function SentenceWords({ sentence, node }: SentenceWordsProps) {
  return sentence.parts.map(({ text, isStrong, swap }, at) => {
    if (swap === undefined || node === undefined)
      return isStrong === true ? <b key={at}>{text}</b> : text;
    const label = `Change “${text}” to “${text === 'or' ? 'and' : 'or'}”`;
    return (
      <button
        key={at}
        type="button"
        className={styles['joint']}
        title={label}
        aria-label={label}
        onClick={() => performGesture(`${label} at ${node}`, ...swap)}
      >
        {text}
      </button>
    );
  });
}

/** A sentence on a ground of its own, outside the canvas. */
export function SentenceBox(props: SentenceWordsProps) {
  return (
    <p className={styles['box']}>
      <SentenceWords {...props} />
    </p>
  );
}
