/** Everything that can come next, as a list of buttons. */
import { isMessageMove, type LabChoice } from '@stormglass/contract/lab';
import { Check, Clock, Globe, type LucideIcon, Mail, OctagonX, Play, Skull } from 'lucide-react';
import type { ReactNode } from 'react';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { Section } from '../../../inspect/step/panel/Section.tsx';
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import { type Sentence, sentenceText } from '../../../base/text/event-sentence.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { keepFocus } from '../keep-focus.ts';
import { choiceDetail, DIGIT_MAX, moveSentence, trayEntries } from './tray-entries.ts';
import type { Played } from './use-played.ts';
import styles from './Tray.module.css';

export const focusedLine = (): string | undefined =>
  document.activeElement?.closest('li')?.dataset['line'];

const icons: Partial<Record<string, LucideIcon>> = {
  crash: Skull,
  start: Play,
  resume: Play,
  wait: Clock,
  sleep: Clock,
  return: Check,
  fail: OctagonX,
  send: Mail,
  recv: Mail,
  fetch: Globe,
};

function ChoiceMark({ choice: { move, source } }: { readonly choice: LabChoice }) {
  const Icon = icons[move.kind === 'node' ? move.operation : move.kind];
  if (Icon !== undefined) return <Icon size={14} aria-hidden />;
  if (source !== undefined) return <Mark kind={source === 'store' ? 'miss' : 'hit'} size={14} />;
  return <Mark kind={isMessageMove(move) ? 'update' : 'write'} size={14} />;
}

/** Sets the subject of the sentence in bold. */
function Words({ sentence: [first = '', ...rest] }: { readonly sentence: Sentence }) {
  const text = sentenceText([first]);
  const subject = typeof first === 'string' ? (/^(?:another )?\S*/u.exec(first)?.[0] ?? '') : text;
  return (
    <>
      <b>{subject}</b>
      <SentenceView sentence={[text.slice(subject.length), ...rest]} />
    </>
  );
}

interface RowProps {
  readonly position: number | undefined;
  readonly line?: string;
  readonly mark: ReactNode;
  readonly sentence: Sentence;
  readonly detail?: string | undefined;
  readonly onPress: () => void;
  readonly children: ReactNode;
}

function Row({ position, line, mark, sentence, detail, onPress, children }: RowProps) {
  const digit = position !== undefined && position <= DIGIT_MAX ? position : undefined;
  return (
    <li className={styles['row']} data-line={line} onMouseDownCapture={keepFocus}>
      <button
        type="button"
        className={styles['choice']}
        aria-label={`${digit === undefined ? '' : `${digit}, `}${sentenceText(sentence)} ${detail ?? ''}`.trim()}
        onClick={onPress}
      >
        {position !== undefined && <kbd>{digit}</kbd>} {mark}
        <span className={styles['words']}>
          <Words sentence={sentence} /> <small>{detail}</small>
        </span>
      </button>
      {children}
    </li>
  );
}

const actionTitles = { hold: 'Hold', release: 'Let it go', drop: 'Drop' };

interface TrayProps {
  readonly played: Played;
  readonly onTake: (line: string) => void;
  readonly onAnotherRun: () => void;
}

export function Tray({ played: { experiment, play, way }, onTake, onAnotherRun }: TrayProps) {
  const entries = trayEntries(experiment, play);
  const takenBack = way.steps[play.steps.length]?.line;
  // Rows are keyed by their place, so that the focus stays in the list after a choice.
  const rowOf = (choice: LabChoice, index: number, isHeld: boolean) => {
    const { line, move } = choice;
    const sentence = moveSentence(move);
    const detail = [choiceDetail(choice), line === takenBack && 'as before']
      .filter(Boolean)
      .join(' · ');
    return (
      <Row
        key={index}
        position={isHeld ? undefined : index + 1}
        line={line}
        mark={<ChoiceMark choice={choice} />}
        sentence={sentence}
        detail={detail}
        onPress={() => onTake(line)}
      >
        {isMessageMove(move) &&
          ([isHeld ? 'release' : 'hold', 'drop'] as const).map((action) => (
            <Button
              key={action}
              size="small"
              preventFocusOnPress
              aria-label={`${actionTitles[action]}: ${sentenceText(sentence)}`}
              onPress={() => onTake(`${action} ${line}`)}
            >
              {actionTitles[action]}
            </Button>
          ))}
      </Row>
    );
  };
  const rows = entries.map((choice, index) => rowOf(choice, index, false));
  const count = play.choices.length;
  return (
    <>
      {count > 0 && (
        <Section title="What comes next">
          <ul aria-label="What comes next">{rows.slice(0, count)}</ul>
        </Section>
      )}
      {play.held.length > 0 && (
        <Section title="Held back">
          <ul aria-label="Held back">
            {play.held.map((choice, index) => rowOf(choice, index, true))}
          </ul>
        </Section>
      )}
      <Section title={count > 0 ? 'Or from outside' : 'From outside'}>
        <ul aria-label="From outside">
          {rows.slice(count)}
          <Row
            position={entries.length + 1}
            mark={<Play size={14} aria-hidden />}
            sentence={['another run starts']}
            onPress={onAnotherRun}
          >
            <Button size="small" preventFocusOnPress excludeFromTabOrder onPress={onAnotherRun}>
              Choose
            </Button>
          </Row>
        </ul>
      </Section>
    </>
  );
}
