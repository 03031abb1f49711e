/** The buttons with which the user schedules. The filled one is the step that *Next* takes. */
import type { Experiment, LabChoice, PlayResult } from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import { MessageSquare, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button, Dialog, DialogTrigger, Popover } from 'react-aria-components';
import { keepFocus } from '../keep-focus.ts';
import { AnswerForm } from './AnswerForm.tsx';
import { linesOf } from '../play/play-actions.ts';
import { ResponseForm } from './ResponseForm.tsx';
import { ResumeForm } from './ResumeForm.tsx';
import { DIGIT_MAX } from '../play/tray-entries.ts';
import { type Actor, goLabel, isAsked } from '../play/actors.ts';
import menuStyles from '../../../base/ui/Menu.module.css';
import styles from './Picture.module.css';

/** A play, with the way to continue from it. */
export interface Controls {
  readonly experiment: Experiment;
  readonly play: PlayResult;
  readonly next: LabChoice | undefined;
  /** The digits are those of the experiment's own level. */
  readonly hasDigits: boolean;
  readonly onTake: (line: string) => void;
}

interface GoProps {
  readonly controls: Controls;
  readonly choice: LabChoice;
  /** Says more than the words on the button. */
  readonly label?: string;
  readonly children: string;
}

export function Go({
  controls: { play, next, hasDigits, onTake },
  choice,
  label,
  children,
}: GoProps) {
  const digit = play.choices.indexOf(choice) + 1;
  const hasDigit = hasDigits && digit >= 1 && digit <= DIGIT_MAX;
  return (
    <button
      type="button"
      className={styles['go']}
      aria-label={label ?? children}
      aria-keyshortcuts={hasDigit ? `${digit}` : undefined}
      data-next={choice === next || undefined}
      onMouseDown={keepFocus}
      onClick={() => onTake(choice.line)}
    >
      <Play size={12} fill="currentColor" aria-hidden />
      <span className="ellipsis" title={children}>
        {children}
      </span>
      {hasDigit && <kbd aria-hidden data-digit={digit} />}
    </button>
  );
}

interface AskProps {
  readonly title: string;
  /** Whether no other step is the next one. */
  readonly isNext: boolean;
  readonly children: ReactNode;
}

function Ask({ title, isNext, children }: AskProps) {
  return (
    <DialogTrigger>
      <Button className={styles['go'] ?? ''} data-next={isNext || undefined}>
        <MessageSquare size={14} aria-hidden />
        <span className="ellipsis" title={title}>
          {title}
        </span>
      </Button>
      <Popover offset={8} className={menuStyles['popover'] ?? ''}>
        <Dialog aria-label={title} className={styles['form'] ?? ''}>
          {children}
        </Dialog>
      </Popover>
    </DialogTrigger>
  );
}

/** Lets a call continue, or asks for what it waits for. */
export function ActorButton({
  controls,
  actor,
}: {
  readonly controls: Controls;
  readonly actor: Actor;
}) {
  const { experiment, play } = controls;
  const { choice, lacks, wait, node, run } = actor;
  const isNext = controls.next === undefined;
  const request = play.unanswered.find((one) => one.node === node);
  if (lacks === 'answer')
    return (
      <Ask title={`Answer for ${node}…`} isNext={isNext}>
        <AnswerForm name={actor.function ?? node} answers={experiment.answers} />
      </Ask>
    );
  if (lacks === 'response' && request !== undefined)
    return (
      <Ask title={`Respond to ${node}…`} isNext={isNext}>
        <ResponseForm key={request.url} request={request} responses={experiment.responses} />
      </Ask>
    );
  if (wait !== undefined && isAsked(actor))
    return (
      <Ask title={`Answer ${node}…`} isNext={isNext}>
        <ResumeForm run={run.name} wait={wait} lines={linesOf(play)} resumes={experiment.resumes} />
        {play.choices.map(
          (offered) =>
            offered.move.kind === 'resume' &&
            offered.move.run === run.name &&
            offered.move.node === node && (
              <Go key={offered.line} controls={controls} choice={offered}>
                {offered.move.value === null
                  ? 'Let it time out'
                  : `Answer ${valueText(offered.move.value)}`}
              </Go>
            ),
        )}
      </Ask>
    );
  return (
    choice && (
      <Go controls={controls} choice={choice}>
        {goLabel(experiment, play, actor)}
      </Go>
    )
  );
}
