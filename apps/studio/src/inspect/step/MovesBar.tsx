/** The buttons of Step's commands. */
import {
  ChevronLeft,
  ChevronRight,
  type LucideIcon,
  Minimize2,
  Pause,
  Play,
  Presentation,
  Rows3,
  SkipBack,
  SkipForward,
  Skull,
  Table2,
} from 'lucide-react';
import { memo, useState } from 'react';
import { Button } from 'react-aria-components';
import { type CommandId, commands, offeredCommands } from '../../base/ui/commands.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { Shortcut } from '../../base/ui/Shortcut.tsx';
import { Tooltip } from '../../base/ui/Tooltip.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import { jumpKinds, type Landmarks } from './moves.ts';
import { Picker } from './Picker.tsx';
import styles from './MovesBar.module.css';

/** A click leaves the focus where it was, so that Space still plays. */
export const pressing = (id: CommandId) => ({
  preventFocusOnPress: true,
  onPress: () => offeredCommands().get(id)?.(),
});

const CommandButton = memo(
  ({ id, icon: Icon }: { readonly id: CommandId; readonly icon: LucideIcon }) => (
    <IconButton label={commands[id].title} shortcut={commands[id].keys[0]} {...pressing(id)}>
      <Icon size={16} aria-hidden />
    </IconButton>
  ),
);

const jumpMarks = {
  read: <Mark kind="hit" size={12} />,
  write: <Mark kind="write" size={12} />,
  conflict: <Mark kind="siblings" size={12} />,
  crash: <Skull size={14} aria-hidden />,
};

const Jumps = memo(({ landmarks }: { readonly landmarks: Landmarks | undefined }) =>
  jumpKinds.map((kind) => (
    <Tooltip key={kind} text={commands[`next-${kind}`].title}>
      <Button
        className={styles['jump'] ?? ''}
        aria-label={`Next ${kind} ${commands[`next-${kind}`].keys[0].toUpperCase()}`}
        isDisabled={landmarks?.[kind].length === 0}
        {...pressing(`next-${kind}`)}
      >
        {jumpMarks[kind]}
        <span className={styles['word']}>{kind}</span>{' '}
        <Shortcut keys={commands[`next-${kind}`].keys[0]} />
      </Button>
    </Tooltip>
  )),
);

interface MovesBarProps {
  /** Absent in the Lab, where anything may still come. */
  readonly landmarks?: Landmarks;
  readonly isPlaying: boolean;
  readonly onPlay: () => void;
  readonly speeds: readonly string[];
  readonly speed: string;
  readonly onSpeed: (speed: string) => void;

  readonly hasTable: boolean;
  readonly isPresenting: boolean;
}

function MovesBarView(props: MovesBarProps) {
  const { isPlaying } = props;
  const [isPickingSpeed, setPickingSpeed] = useState(false);
  const PlayIcon = isPlaying ? Pause : Play;
  return (
    <div className={styles['bar']} role="group" aria-label="Moves" data-region>
      <CommandButton id="first-step" icon={SkipBack} />
      <CommandButton id="previous-step" icon={ChevronLeft} />
      <Button
        className={styles['play'] ?? ''}
        aria-label={isPlaying ? 'Pause' : 'Play'}
        onPress={props.onPlay}
      >
        <PlayIcon size={15} fill="currentColor" aria-hidden />
      </Button>
      <CommandButton id="next-step" icon={ChevronRight} />
      <CommandButton id="last-step" icon={SkipForward} />
      <Picker
        label="Speed"
        choices={props.speeds}
        value={props.speed}
        onChange={props.onSpeed}
        isOpen={isPickingSpeed}
        onOpenChange={setPickingSpeed}
      />
      <span className={styles['jumps']}>
        <span className={styles['word']}>Next</span>
        <Jumps landmarks={props.landmarks} />
      </span>
      <CommandButton id="toggle-table" icon={props.hasTable ? Rows3 : Table2} />
      <CommandButton id="present" icon={props.isPresenting ? Minimize2 : Presentation} />
    </div>
  );
}

export const MovesBar = memo(MovesBarView);
