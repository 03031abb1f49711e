/**
 * The moves of Play that keys make. They wait in a queue, each for the outcome of the one before it, so
 * typing faster than the simulator plays gives the same interleaving as typing slowly.
 */
import {
  type Experiment,
  isMessageMove,
  type PlayResult,
  scheduleLines,
} from '@stormglass/contract/lab';
import { oneAtATime } from '@stormglass/core';
import { changeView, labStore, openInterleaving } from '../lab-store.ts';
import { playLines, shownLines } from '../play-cache.ts';
import { trayEntries } from './tray-entries.ts';

/** Bounds how long a held key continues after its release. */
const WAITING_MAX = 16;
/** The most steps that one jump adds, since a function may never end. */
const FURTHER_STEPS_MAX = 500;

const inTurn = oneAtATime();
let waiting = 0;

function enqueue(action: (experiment: Experiment) => Promise<void> | void): void {
  if (waiting >= WAITING_MAX) return;
  const id = labStore.getState().open?.id;
  waiting += 1;
  inTurn(() => {
    waiting -= 1;
    const { open } = labStore.getState();
    return open !== undefined && open.id === id ? action(open.experiment) : undefined;
  }).catch(reportError);
}

export const isCurrent = (experiment: Experiment): boolean =>
  labStore.getState().open?.experiment === experiment;

export const linesOf = ({ steps }: PlayResult): string[] => steps.map(({ line }) => line);

function takePicked(pick: (play: PlayResult, experiment: Experiment) => string | undefined): void {
  enqueue(async (experiment) => {
    const lines = shownLines(experiment);
    const play = await playLines(experiment, lines);
    const line = play.ok && isCurrent(experiment) ? pick(play.value, experiment) : undefined;
    if (line !== undefined) openInterleaving([...lines, line]);
  });
}

/**
 * Takes the step of a button. A quick click may still hit the picture of an earlier step. It then follows the
 * steps since, unless they have used it up.
 *
 * @param drawn the picture that had the button
 */
export function takeClicked(
  line: string,
  drawn: { readonly experiment: Experiment; readonly play: PlayResult },
): void {
  const now = labStore.getState().open?.experiment ?? drawn.experiment;
  if (shownLines(now).length <= shownLines(drawn.experiment).length) {
    openInterleaving([...linesOf(drawn.play), line]);
    return;
  }
  const isOffered = ({ choices }: PlayResult) => choices.some((choice) => choice.line === line);
  takePicked((play) => {
    const isUsedUp = isOffered(drawn.play) ? !isOffered(play) : linesOf(play).at(-1) === line;
    return isUsedUp ? undefined : line;
  });
}

/** Follows the interleaving, and beyond its end the seed. */
export const proceed = (): void =>
  takePicked(
    ({ steps, nextLine }, { schedule }) => scheduleLines(schedule)[steps.length] ?? nextLine,
  );

export const undoStep = (): void =>
  enqueue((experiment) => changeView({ step: Math.max(0, shownLines(experiment).length - 1) }));

export const goToStart = (): void => enqueue(() => changeView({ step: 0 }));

export const takeFirst = (): void => takePicked(({ choices }) => choices[0]?.line);

/** The digit after the last entry stands for another run. */
export const takeDigit = (digit: number, onAnotherRun: () => void): void =>
  takePicked((play, experiment) => {
    const entries = trayEntries(experiment, play);
    if (digit === entries.length + 1) onAnotherRun();
    return entries[digit - 1]?.line;
  });

/** Acts on the message of `preferredLine`, or else on the first one. */
export const interceptMessage = (
  action: 'hold' | 'drop',
  preferredLine: string | undefined,
): void =>
  takePicked(({ choices, held }) => {
    const messages = [
      ...choices.filter(({ move }) => isMessageMove(move)),
      ...(action === 'drop' ? held : []),
    ];
    const message = messages.find(({ line }) => line === preferredLine) ?? messages[0];
    return message && `${action} ${message.line}`;
  });

/** Lets the seed continue the interleaving, and goes to the step of it that `pickStep` names. */
export function goAhead(
  pickStep: (ahead: PlayResult, experiment: Experiment) => number | undefined,
  onFailure: (detail: string) => void,
): void {
  enqueue(async (experiment) => {
    const ahead = await playLines(
      experiment,
      scheduleLines(experiment.schedule),
      FURTHER_STEPS_MAX,
    );
    if (!isCurrent(experiment)) return;
    if (!ahead.ok) {
      onFailure(ahead.failure.detail);
      return;
    }
    const step = pickStep(ahead.value, experiment);
    if (step !== undefined) openInterleaving(linesOf(ahead.value).slice(0, step));
  });
}

/** Goes to the end of the interleaving, and from there to the end of all runs. */
export const goToEnd = (onFailure: (detail: string) => void): void =>
  goAhead(({ steps }, experiment) => {
    const { length } = scheduleLines(experiment.schedule);
    return shownLines(experiment).length < length ? length : steps.length;
  }, onFailure);
