/** Selects an event of a story. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import type { Scene } from './use-scene.ts';
import styles from './Stage.module.css';

interface EventSliderProps {
  readonly scene: Scene;
  readonly onEvent: (event: number) => void;
}

export function EventSlider({ scene: { event, rows }, onEvent }: EventSliderProps) {
  const position = `event ${event} of ${rows.length}`;
  const { text = '', value = '' } = rows[event - 1]?.head ?? {};
  return (
    <div className={styles['slider']}>
      <TouchButton
        variant="plain"
        aria-label="Previous event"
        onClick={() => onEvent(Math.max(1, event - 1))}
      >
        <ChevronLeft size={18} aria-hidden />
      </TouchButton>
      <div>
        {rows.map(({ number }) => (
          <i key={number} />
        ))}
        <input
          type="range"
          aria-label="Event"
          aria-valuetext={`${position}: ${text} ${value}`}
          min={1}
          max={rows.length}
          value={event}
          onChange={({ currentTarget }) => onEvent(currentTarget.valueAsNumber)}
        />
      </div>
      <TouchButton
        variant="plain"
        aria-label="Next event"
        onClick={() => onEvent(Math.min(rows.length, event + 1))}
      >
        <ChevronRight size={18} aria-hidden />
      </TouchButton>
      <span>{position}</span>
    </div>
  );
}
