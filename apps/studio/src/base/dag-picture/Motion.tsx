/** Plays sampled runs in the picture around it, and is their legend. It appears in the picture's corner. */
import { Pause, Play } from 'lucide-react';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { createStore, useStore } from 'zustand';
import { Mark } from '../ui/Mark.tsx';
import { IconButton } from '../ui/Button.tsx';
import { MarkPlayer } from './mark-player.ts';
import { type Sample, strideOf } from './trips.ts';
import styles from './Motion.module.css';

const pauseStore = createStore(() => ({ isPaused: false }));
const reduced = matchMedia('(prefers-reduced-motion: reduce)');

function onStillness(listener: () => void): () => void {
  reduced.addEventListener('change', listener);
  document.addEventListener('visibilitychange', listener);
  return () => {
    reduced.removeEventListener('change', listener);
    document.removeEventListener('visibilitychange', listener);
  };
}

/** False after Pause, in a hidden tab, and for a reader who prefers reduced motion. */
export function useMayMove(): boolean {
  const isStill = useSyncExternalStore(onStillness, () => reduced.matches || document.hidden);
  return !useStore(pauseStore, ({ isPaused }) => isPaused) && !isStill;
}

const LEGEND = ['hit', 'miss', 'write', 'lost'] as const;

/** A recording plays for as long as its page is open, so it paints fewer frames than the display could. */
const REPLAY_FRAMES_PER_SECOND = 30;

interface MotionProps {
  readonly sample: Sample | undefined;
  readonly isReplay?: boolean;
}

export function Motion({ sample, isReplay = false }: MotionProps) {
  const [player, setPlayer] = useState<MarkPlayer>();
  const [attach] = useState(() => (legend: HTMLElement | null) => {
    const picture = legend?.closest('[data-floors]');
    const rate = isReplay ? REPLAY_FRAMES_PER_SECOND : undefined;
    setPlayer(picture ? new MarkPlayer(picture, rate) : undefined);
  });
  const mayMove = useMayMove();
  const { isPaused } = useStore(pauseStore);
  useEffect(() => () => player?.stop(), [player]);
  useEffect(() => {
    player?.play(sample ?? []);
    if (!mayMove) player?.stop();
  }, [player, sample, mayMove]);
  const stride = strideOf(sample ?? []);
  return (
    <div ref={attach} className={styles['legend']}>
      <span data-part="run" data-testid="stride">
        {stride > 1 ? `1 run in ${stride.toLocaleString('en')}` : 'run'}
      </span>
      {LEGEND.map((kind) => (
        <span key={kind} data-part={kind}>
          <Mark kind={kind} size={14} /> {kind}
        </span>
      ))}
      <IconButton
        label={isPaused ? 'Resume the motion' : 'Pause the motion'}
        onPress={() => pauseStore.setState({ isPaused: !isPaused })}
      >
        {isPaused ? (
          <Play size={15} aria-hidden />
        ) : (
          <Pause size={14} fill="currentColor" strokeWidth={0} aria-hidden />
        )}
      </IconButton>
    </div>
  );
}
