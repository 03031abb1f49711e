/** The top of Step and of the Lab: one large sentence, a line of facts, and the buttons at their end. */
import { type CSSProperties, type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { RunBadge } from '../../base/step-picture/Tags.tsx';
import { useDrawnText } from '../../base/blocks/drawn-names.ts';
import styles from './Step.module.css';

const SPEAK_INTERVAL_MS = 2_000;

export type HeadlineSentence = readonly (
  | string
  | { readonly key: string }
  /** A run. `index` gives it its look, and follows from the alphabet by default. */
  | { readonly letter: string; readonly index?: number }
)[];

export const headlineText = (sentence: HeadlineSentence): string =>
  sentence
    .map((part) => (typeof part === 'string' ? part : 'key' in part ? part.key : part.letter))
    .join('');

interface HeadlineBandProps {
  readonly sentence: HeadlineSentence;
  /** `sampled` for a sentence that changes by itself, and `off` if something else speaks it. */
  readonly speech?: 'sampled' | 'off' | undefined;
  readonly isPresenting: boolean;
  readonly facts?: ReactNode;
  readonly children?: ReactNode;
}

export function HeadlineBand({
  sentence,
  speech,
  isPresenting,
  facts,
  children,
}: HeadlineBandProps) {
  const drawn = useDrawnText();
  const text = drawn(headlineText(sentence));
  const fitted: CSSProperties & { '--length': number } = { '--length': text.length };
  const Heading = isPresenting ? 'h1' : 'h2';
  return (
    <div className={styles['head']}>
      <div className={styles['fitted']} style={fitted}>
        <Heading className={styles['sentence']} title={text} data-testid="step-sentence">
          {sentence.map((part, at) => {
            if (typeof part === 'string') return drawn(part);
            if ('key' in part) return <code key={at}>{part.key}</code>;
            return (
              <RunBadge
                key={at}
                name={part.letter}
                index={part.index ?? Number(part.letter === 'B')}
              />
            );
          })}
        </Heading>
      </div>
      {speech !== 'off' && (
        <span className="visually-hidden" aria-live="polite" aria-atomic>
          {speech === 'sampled' ? <Sampled text={text} /> : text}
        </span>
      )}
      <div className={styles['facts']}>{facts}</div>
      <div className={styles['actions']}>{children}</div>
    </div>
  );
}

/** Samples the text, because playback and live steps change faster than a screen reader speaks. */
function Sampled({ text }: { readonly text: string }) {
  const [spoken, setSpoken] = useState(text);
  const sample = useEffectEvent(() => setSpoken(text));
  useEffect(() => {
    const timer = setInterval(() => sample(), SPEAK_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  return spoken;
}
