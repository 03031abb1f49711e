/** The band at the top of the Lab: provenance, one large sentence, and two lines at its end. */
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { type Sentence, sentenceText } from '../../base/text/event-sentence.ts';
import { SentenceView } from './SentenceView.tsx';
import styles from './Step.module.css';

const SPEAK_INTERVAL_MS = 2_000;
/** Longer sentences get smaller type and a second line. */
const ONE_LINE_LENGTH_MAX = 72;

export interface HeadlineBandProps {
  readonly sentence: Sentence;
  /** The bold line at the end, such as "Step 3 of 12", and the line below it. */
  readonly position?: ReactNode;
  readonly detail?: ReactNode;
  /** The sentence changes by itself, so screen readers get only samples of it. */
  readonly isChanging?: boolean;
  readonly isPresenting?: boolean;
  /** Controls, shown after the sentence. */
  readonly children?: ReactNode;
}

export function HeadlineBand(props: HeadlineBandProps) {
  const { sentence, isChanging = false, isPresenting = false } = props;
  const text = sentenceText(sentence);
  const Heading = isPresenting ? 'h1' : 'h2';
  return (
    <div className={styles['headline']}>
      <span className={styles['provenance']} data-kind="SIMULATION" data-testid="step-provenance">
        SIMULATION
      </span>
      <div className={styles['words']}>
        <Heading
          className={styles['sentence']}
          title={text}
          data-long={text.length > ONE_LINE_LENGTH_MAX || undefined}
          data-testid="step-sentence"
        >
          <SentenceView sentence={sentence} />
        </Heading>
      </div>
      <Spoken text={text} isChanging={isChanging} />
      {props.children}
      <p className={styles['where']}>
        <b data-testid="step-number">{props.position}</b>
        <span>{props.detail}</span>
      </p>
    </div>
  );
}

export const Spoken = ({
  text,
  isChanging,
}: {
  readonly text: string;
  readonly isChanging: boolean;
}) => (
  <span className="visually-hidden" aria-live="polite" aria-atomic>
    {isChanging ? <Sampled text={text} /> : text}
  </span>
);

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
