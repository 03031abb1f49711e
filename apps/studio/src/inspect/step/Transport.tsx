/** The three large buttons below the picture. */
import { ArrowLeft, ArrowRight, Pause, Play } from 'lucide-react';
import { memo } from 'react';
import { Button } from '../../base/ui/Button.tsx';
import { commands } from '../../base/ui/commands.ts';
import { pressing } from './MovesBar.tsx';
import styles from './Step.module.css';

interface TransportProps {
  readonly isPlaying: boolean;
  readonly onPlay: () => void;
}

export const Transport = memo(({ isPlaying, onPlay }: TransportProps) => (
  <div className={styles['transport']} role="group" aria-label="Moves">
    <Button
      size="large"
      aria-label={commands['previous-step'].title}
      {...pressing('previous-step')}
    >
      <ArrowLeft size={17} aria-hidden />
    </Button>
    <Button size="large" aria-label={isPlaying ? 'Pause' : 'Play'} onPress={onPlay}>
      {isPlaying ? <Pause size={16} aria-hidden /> : <Play size={16} aria-hidden />}
    </Button>
    <Button size="large" aria-label={commands['next-step'].title} {...pressing('next-step')}>
      Next <ArrowRight size={17} aria-hidden />
    </Button>
  </div>
));
