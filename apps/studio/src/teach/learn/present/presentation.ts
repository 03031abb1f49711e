/** The presenter's keys and their effect on place, vote and screen. */
import { oneAtATime } from '@stormglass/core';
import type { Lesson, LessonLink } from '@stormglass/lessons';
import { createStore } from 'zustand';
import { levels } from '../../../base/text/levels.ts';
import { scriptOf } from '../stage/script.ts';
import { playScene, type Scene, showsRule } from '../stage/use-scene.ts';
import { changePlace, goTo, type Place, placeStore } from '../state/place-store.ts';
import { BACK_KEYS, NEXT_KEYS } from './use-keys.ts';
import { countHand, pressVoteKey, type Subject, REVEALED, type Vote, voteAt } from './votes.ts';

export type Mode = 'slide' | 'hands' | 'wall' | 'invitation' | 'keys';

interface Screen {
  readonly mode: Mode;
  readonly isBlank: boolean;
}

/** The part of a lesson that a lecture plays. */
export interface Excerpt extends Pick<LessonLink, 'isTold' | 'level' | 'against' | 'why'> {
  readonly steps: readonly number[];
  /** Leaves it at one of its ends. */
  readonly go: (direction: 1 | -1) => void;
}

export const placeIn = ({ steps, level, against, why }: Omit<Excerpt, 'go'>, step: number): Place =>
  step === steps.at(-1) ? { step, level, against, why } : { step, level };

/** The slide after the last step has the things to remember. */
export const stepOf = (lesson: Lesson, { step }: Place): number =>
  Math.min(step, lesson.steps.length + 1);

export const hasStory = (lesson: Lesson, step: number): boolean =>
  step <= lesson.steps.length && step !== lesson.task.step;

/** The events at which the step stops. The set-up of a story and the masked events appear together. */
function stopsOf({ rows, script }: Scene): number[] {
  if (script.timing !== undefined) return [rows.length];
  const isSetUp = (count: number) =>
    rows.slice(0, count).every(({ head }) => head.run === undefined);
  const stops = rows
    .slice(0, -1)
    .filter(({ head }) => head.event !== undefined && head.turnIndex >= script.startIndex)
    .map(({ number }) => number)
    .filter((number) => !isSetUp(number + 1));
  return [...stops, rows.length];
}

export class Presentation {
  readonly screen = createStore<Screen>(() => ({ mode: 'slide', isBlank: false }));
  /** Set while the wall is shown: selects the row at this distance. */
  #moveOnWall: ((offset: number) => void) | undefined;
  readonly #lesson: Lesson;
  readonly #leave: () => void;
  readonly #excerpt: Excerpt | undefined;
  /** The lecture has gone on, so keys that still wait are not for this lesson. */
  #isLeft = false;
  readonly #inTurn = oneAtATime();

  constructor(lesson: Lesson, leave: () => void, excerpt?: Excerpt) {
    this.#excerpt = excerpt;
    this.#lesson = lesson;
    this.#leave = leave;
  }

  /**
   * Letters are in lower case. Keys take effect in order, also while a story is still being played.
   * @param isHeld the key repeats because it is held down
   */
  press(key: string, isHeld = false): void {
    this.#inTurn(() => this.#handle(key, isHeld)).catch(reportError);
  }

  /** Goes to the first stop of its step, for a lecture that has just come to this lesson. */
  begin(): void {
    this.#inTurn(async () => {
      const [event] = await this.#stopsAt(placeStore.getState());
      changePlace({ event });
    }).catch(reportError);
  }

  #voteAt(step: number): Vote {
    return this.#excerpt?.isTold ? REVEALED : voteAt({ lesson: this.#lesson.id, step });
  }

  /** The place of the step that is shown next to this one; `undefined` beyond the ends. */
  #placeBeside(step: number, direction: 1 | -1): Place | undefined {
    const excerpt = this.#excerpt;
    if (excerpt === undefined) {
      const beside = step + direction;
      return beside >= 1 && beside <= this.#lesson.steps.length + 1 ? { step: beside } : undefined;
    }
    const beside =
      direction > 0
        ? excerpt.steps.find((candidate) => candidate > step)
        : excerpt.steps.findLast((candidate) => candidate < step);
    if (beside !== undefined) return placeIn(excerpt, beside);
    this.#isLeft = true;
    excerpt.go(direction);
    return undefined;
  }

  onWallMove(move: (offset: number) => void): void {
    this.#moveOnWall = move;
  }

  get #subject(): Subject {
    return { lesson: this.#lesson.id, step: stepOf(this.#lesson, placeStore.getState()) };
  }

  get #answerCount(): number {
    if (this.#excerpt?.isTold) return 0;
    return this.#lesson.steps[this.#subject.step - 1]?.answers?.length ?? 0;
  }

  get #isLocked(): boolean {
    return this.#answerCount > 0 && voteAt(this.#subject).status !== 'shown';
  }

  async #handle(key: string, isHeld: boolean): Promise<void> {
    if (this.#isLeft) return;
    const { mode, isBlank } = this.screen.getState();
    if (isBlank) return this.screen.setState({ isBlank: false });
    if (mode === 'hands' && countHand(this.#subject, key, this.#answerCount)) return;
    if (key === 'Escape') return mode === 'slide' ? this.#leave() : this.#toggle(mode);
    if (key === 'b') return this.screen.setState({ isBlank: true });
    if (key === 'i') return this.#toggle('invitation');
    if (key === '?') return this.#toggle('keys');
    // The wall's stories could give away the answer to a vote.
    const isVoting = ['open', 'closed'].includes(voteAt(this.#subject).status);
    if (key === 'w' && !isVoting) return this.#toggle('wall');
    if (mode === 'wall' && [...NEXT_KEYS, 'ArrowDown'].includes(key)) this.#moveOnWall?.(1);
    if (mode === 'wall' && [...BACK_KEYS, 'ArrowUp'].includes(key)) this.#moveOnWall?.(-1);
    if (mode !== 'slide' && mode !== 'hands') return;
    if (NEXT_KEYS.includes(key)) return this.#next(isHeld);
    if (BACK_KEYS.includes(key)) return this.#back();
    if (this.#answerCount > 0) this.#ask(key);
    if (!this.#isLocked) this.#choosePicture(key);
  }

  #toggle(mode: Mode): void {
    this.screen.setState((screen) => ({ mode: screen.mode === mode ? 'slide' : mode }));
  }

  #ask(key: string): void {
    if (!['q', 'r', 't', 'h'].includes(key)) return;
    const subject = this.#subject;
    pressVoteKey(subject, key);
    this.#toggle(key === 'h' ? 'hands' : 'slide');
    goTo(this.#excerpt ? placeIn(this.#excerpt, subject.step) : { step: subject.step });
  }

  /** The digit of a level that is on the screen leaves the first level alone there. */
  #choosePicture(key: string): void {
    const place = placeStore.getState();
    if (key === 'l')
      changePlace({ show: place.show === 'cut' ? undefined : 'cut', why: undefined });
    if (key === 'y')
      changePlace({ why: !showsRule(scriptOf(this.#lesson, place.step, false), place) });
    const against = levels[Number(key) - 1]?.level;
    if (against === undefined) return;
    const own = place.level ?? scriptOf(this.#lesson, place.step, false).level;
    changePlace({ event: undefined, against: place.against === against ? own : against });
  }

  /** A story that cannot be played has no stops; the slide says why. */
  async #stopsAt(place: Place): Promise<number[]> {
    const { step } = place;
    if (!hasStory(this.#lesson, step)) return [];
    const isHidden = this.#voteAt(step).status !== 'shown';
    return playScene(scriptOf(this.#lesson, step, isHidden), place).then(stopsOf, () => []);
  }

  async #next(isHeld: boolean): Promise<void> {
    const place = placeStore.getState();
    const event = (await this.#stopsAt(place)).find((stop) => stop > (place.event ?? Infinity));
    if (event !== undefined) return changePlace({ event });
    if (this.#isLocked) {
      // A held key stops at the question, or it would reveal the answer before anybody has voted.
      if (!isHeld) this.#ask(voteAt(this.#subject).status === 'ready' ? 'q' : 'r');
      return;
    }
    const next = this.#placeBeside(this.#subject.step, 1);
    if (next === undefined) return;
    const { step } = next;
    const [first] = await this.#stopsAt(next);
    const isSameStory = this.#lesson.steps[step - 1]?.story.length === 0;
    this.#toggle('slide');
    goTo({
      ...next,
      event: first,
      show: isSameStory ? place.show : undefined,
      why: next.why ?? (place.why || undefined),
    });
  }

  async #back(): Promise<void> {
    const place = placeStore.getState();
    const stops = await this.#stopsAt(place);
    const event = stops.slice(0, -1).findLast((stop) => stop < (place.event ?? Infinity));
    if (event !== undefined) return changePlace({ event });
    const { step } = this.#subject;
    if (this.#voteAt(step).status === 'open') return;
    const before = this.#placeBeside(step, -1);
    if (before === undefined) return;
    this.#toggle('slide');
    goTo(before);
  }
}
