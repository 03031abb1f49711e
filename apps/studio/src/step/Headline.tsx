/** The current step as one sentence, with its position in the run. */
import type { InvocationTrace } from '@stormglass/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../backend/backend.ts';
import { Button } from '../ui/Button.tsx';
import { sentenceText } from '../text/event-sentence.ts';
import { levelWords } from '../text/levels.ts';
import type { Scene } from './scene.ts';
import { SentenceView } from './SentenceView.tsx';
import { pairSentence, stepSentence, timeText } from './step-sentence.ts';
import styles from './Step.module.css';

const SPEAK_INTERVAL_MS = 2_000;
/** Longer sentences get smaller type and a second line. */
const ONE_LINE_LENGTH_MAX = 72;

interface HeadlineProps {
  readonly scene: Scene;
  readonly trace: InvocationTrace;
  readonly isAtLive: boolean;
  readonly isPlaying: boolean;
  readonly isPresenting: boolean;
  readonly onLive: () => void;
}

export function Headline({
  scene,
  trace,
  isAtLive,
  isPlaying,
  isPresenting,
  onLive,
}: HeadlineProps) {
  const backend = useBackend();
  const { timeline, head, followed, pair } = scene;
  const isLost = useStore(backend.connection, ({ status }) => status === 'reconnecting');
  const isRunning = trace.status === 'running';
  const isLive = isRunning && isAtLive && !isLost;
  const sentence = pair === undefined ? stepSentence(timeline, head, followed) : pairSentence(pair);
  const text = sentenceText(sentence);
  const provenance = isLost ? 'LAST KNOWN STATE' : isLive ? 'LIVE' : 'RECORDED';
  const Heading = isPresenting ? 'h1' : 'h2';
  return (
    <div className={styles['headline']}>
      <span className={styles['provenance']} data-kind={provenance} data-testid="step-provenance">
        {provenance}
      </span>
      <Heading
        className={styles['sentence']}
        title={text}
        data-long={text.length > ONE_LINE_LENGTH_MAX || undefined}
        data-testid="step-sentence"
      >
        <SentenceView sentence={sentence} />
      </Heading>
      <span className="visually-hidden" aria-live="polite" aria-atomic>
        {isPlaying || isLive ? <Sampled text={text} /> : text}
      </span>
      {isRunning && !isAtLive && (
        <Button size="small" onPress={onLive}>
          Back to live
        </Button>
      )}
      <p className={styles['where']}>
        <b data-testid="step-number">
          {isLive
            ? `Live. Step ${head.step + 1} is the newest.`
            : `Step ${head.step + 1} of ${timeline.steps.length}`}
        </b>
        <span>
          {timeText(head)} · {levelWords(trace.consistency)}
        </span>
      </p>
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
