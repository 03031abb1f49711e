/** The steps that belong to no call, on the store's floor: messages, outside writes, passing time. */
import { isMessageMove, type LabChoice, type PlayResult } from '@stormglass/contract/lab';
import { ChevronDown, Ellipsis, Pause, Undo2 } from 'lucide-react';
import { Mark } from '../../../base/ui/Mark.tsx';
import { sentenceText } from '../../../base/text/event-sentence.ts';
import { capital } from '../../../base/text/phrases.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { cellOfMove } from '../play/cells.ts';
import { choiceDetail, moveSentence, trayEntries } from '../play/tray-entries.ts';
import { withLetter } from '../play/actors.ts';
import { type Controls, Go } from './Go.tsx';
import { previewOfCopy } from './lab-floors.ts';
import styles from './Picture.module.css';

/** The message whose card has the focus. */
export const focusedLine = (): string | undefined =>
  document.activeElement?.closest<HTMLElement>('[data-choice]')?.dataset['choice'];

/** The next step first, then those of the followed key. */
export function messagesOf(
  { choices, held }: PlayResult,
  next: LabChoice | undefined,
  key: string | undefined,
  count: number,
) {
  const all = [...choices, ...held].filter(
    ({ move }) => !['node', 'start', 'resume'].includes(move.kind),
  );
  const isOfKey = ({ move }: LabChoice) =>
    'keys' in move ? move.keys.includes(key ?? '') : 'key' in move && move.key === key;
  const rankOf = (one: LabChoice) => (one === next ? 0 : isOfKey(one) ? 1 : 2);
  const kept = all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, count);
  return {
    shown: all
      .filter((one) => kept.includes(one))
      .toSorted((a, b) => (a.worker ?? '~').localeCompare(b.worker ?? '~')),
    hidden: all.length - kept.length,
  };
}

function wordsOf(
  { move, cargo = [], worker }: LabChoice,
  key: string | undefined,
  isHeld: boolean,
  isTight: boolean,
): readonly [subject: string, detail: string, verb: string] {
  const whereabouts = `${isHeld ? 'held, for' : isTight ? 'to' : 'on its way to'} ${worker}`;
  const followed = cargo.find((one) => one.key === key);
  if (move.kind === 'push')
    return [
      followed ? shortValue(previewOfCopy(followed)) : cellOfMove(move).detail,
      whereabouts,
      'Deliver',
    ];
  if (move.kind === 'gossip') return ['Gossip', `of ${move.from}, ${whereabouts}`, 'Deliver'];
  if (isMessageMove(move))
    return [
      capital(cellOfMove(move).name),
      `${cellOfMove(move).detail}, ${whereabouts}`,
      'Deliver',
    ];
  if (move.kind === 'write') return ['A client', `will write ${move.key}`, 'Let it write'];
  if (move.kind === 'wait') return ['Time', 'until a retry or a timeout', 'Let it pass'];
  return ['A signal', cellOfMove(move).label, 'Deliver'];
}

interface MessageCardProps {
  readonly controls: Controls;
  readonly choice: LabChoice;
  readonly followed: string | undefined;
  readonly anchor: string;
  /** It shares its room, and so has fewer words. */
  readonly isTight: boolean;
}

export function MessageCard({ controls, choice, followed, anchor, isTight }: MessageCardProps) {
  const { line, move } = choice;
  const isHeld = controls.play.held.includes(choice);
  const lettered = withLetter(controls.play, move);
  const sentence = sentenceText(moveSentence(lettered));
  const [subject, detail, verb] = wordsOf({ ...choice, move: lettered }, followed, isHeld, isTight);
  const [action, title] = isHeld ? ['release', 'Let it go'] : ['hold', 'Hold'];
  return (
    <div
      className={styles['message']}
      role="group"
      aria-label={sentence}
      data-theme="light"
      data-anchor={anchor}
      data-choice={line}
      data-held={isHeld || undefined}
    >
      {move.kind !== 'wait' && !isTight && (
        <Mark kind={move.kind === 'push' || move.kind === 'write' ? 'write' : 'update'} size={14} />
      )}
      <p>
        <b className="ellipsis" title={subject}>
          {subject}
        </b>{' '}
        <small>{detail}</small>
      </p>
      <Go controls={controls} choice={choice} label={`${verb}: ${sentence}`}>
        {verb}
      </Go>
      {isMessageMove(move) && (
        <>
          <Button
            variant="plain"
            size="small"
            preventFocusOnPress
            aria-label={`${title}: ${sentence}`}
            onPress={() => controls.onTake(`${action} ${line}`)}
          >
            {isHeld ? isTight && <Undo2 size={14} aria-hidden /> : <Pause size={13} aria-hidden />}
            {!isTight && title}
          </Button>
          <Menu
            label={sentence}
            items={[{ id: 'drop', title: 'Drop it' }]}
            onChoose={() => controls.onTake(`drop ${line}`)}
          >
            <IconButton label={`More: ${sentence}`}>
              <Ellipsis size={15} aria-hidden />
            </IconButton>
          </Menu>
        </>
      )}
    </div>
  );
}

/** Every choice, with holding and dropping for the messages that have no card. */
export function MoreSteps({
  controls: { experiment, play, onTake },
  shown,
}: {
  readonly controls: Controls;
  readonly shown: readonly LabChoice[];
}) {
  const items = [...trayEntries(experiment, play), ...play.held].flatMap((choice) => {
    const isHeld = play.held.includes(choice);
    const title = sentenceText(moveSentence(withLetter(play, choice.move)));
    const dispositions =
      isMessageMove(choice.move) && !shown.includes(choice)
        ? [isHeld ? 'release' : 'hold', 'drop']
        : [];
    return [
      { id: choice.line, title, hint: isHeld ? 'held back' : choiceDetail(choice) },
      ...dispositions.map((disposition) => ({
        id: `${disposition} ${choice.line}`,
        title: `${capital(disposition)}: ${title}`,
      })),
    ];
  });
  return (
    <Menu
      label="More steps"
      items={[...new Map(items.map((item) => [item.id, item])).values()]}
      onChoose={onTake}
    >
      <Button variant="link">
        More steps
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}
