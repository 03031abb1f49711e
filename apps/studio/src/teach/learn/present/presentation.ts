/** The presenter's keys and their effect on place, vote and screen. */
import { oneAtATime } from '@stormglass/core';
import type { Lesson, LessonLink, Prose } from '@stormglass/lessons';
import { createStore } from 'zustand';
import { motionMs } from '../../../base/design/motion.ts';
import { levels } from '../../../base/text/levels.ts';
import { eventAfter, eventBefore, eventMsOf, restOf, SITUATION_MS } from '../stage/playback.ts';
import { scriptOf, tellsOwnLevelFirst } from '../stage/script.ts';
import type { Scene } from '../stage/scene.ts';
import { playScene, showsCut, showsRule } from '../stage/use-scene.ts';
import { changePlace, goTo, INTRO, type Place, placeStore } from '../state/place-store.ts';
import { BACK_KEYS, NEXT_KEYS } from './use-keys.ts';
import {
  countHand,
  openNewVote,
  pressVoteKey,
  type Subject,
  REVEALED,
  turnoutOf,
  type Vote,
  voteAt,
} from './votes.ts';

export type Mode = 'slide' | 'hands' | 'wall' | 'invitation' | 'keys';

interface Screen {
  readonly mode: Mode;
  readonly isBlank: boolean;
  /** The step's events are playing by themselves. */
  readonly isPlaying: boolean;
}

/** The part of a lesson that a lecture plays. */
export interface Excerpt extends Pick<LessonLink, 'isTold' | 'level' | 'against' | 'why'> {
  /** The sentence that comes before the first step, under the title of the lecture's item. */
  readonly intro?: { readonly title: string; readonly prose: Prose } | undefined;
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
  step <= lesson.steps.length && step !== lesson.task?.step;

/** The time between the reveal of an answer and the events that prove it. */
const REVEAL_MS = 300;

export class Presentation {
  readonly screen = createStore<Screen>(() => ({
    mode: 'slide',
    isBlank: false,
    isPlaying: false,
  }));
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Set while the wall is shown: selects the row at this distance. */
  #moveOnWall: ((offset: number) => void) | undefined;
  readonly #lesson: Lesson;
  readonly #leave: () => void;
  readonly #excerpt: Excerpt | undefined;
  /** The lecture has moved on, so keys that still wait are not for this lesson. */
  #isLeft = false;
  readonly #inTurn = oneAtATime();

  constructor(lesson: Lesson, leave: () => void, excerpt?: Excerpt) {
    this.#excerpt = excerpt;
    this.#lesson = lesson;
    this.#leave = leave;
  }

  /**
   * Letters are in lower case. Keys take effect in order, even while a story is still being played.
   * @param isHeld the key repeats because it is held down
   */
  press(key: string, isHeld = false, isShifted = false): void {
    this.#inTurn(() => this.#handle(key, isHeld, isShifted)).catch(reportError);
  }

  /** Begins the current step, or the introduction before it, for a lecture that has just come here. */
  begin(): void {
    const place = placeStore.getState();
    // Until the story is played, the slide must not show how the step ends.
    changePlace({ event: 0, show: this.#excerpt?.intro && INTRO });
    this.#inTurn(() => (this.#excerpt?.intro ? this.#introduce(place) : this.#enter(place))).catch(
      reportError,
    );
  }

  /** Stops the events that are playing, and leaves the story where it is. */
  pause(): void {
    clearTimeout(this.#timer);
    this.screen.setState({ isPlaying: false });
  }

  /** Ends the presentation, so that nothing changes the place any more. */
  end(): void {
    this.#isLeft = true;
    this.pause();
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
    if (this.#excerpt?.isTold || placeStore.getState().show === INTRO) return 0;
    return this.#lesson.steps[this.#subject.step - 1]?.answers?.length ?? 0;
  }

  get #isLocked(): boolean {
    return this.#answerCount > 0 && voteAt(this.#subject).status !== 'shown';
  }

  async #handle(key: string, isHeld: boolean, isShifted: boolean): Promise<void> {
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
    if (key === 'w' && !isVoting && this.#lesson.task) return this.#toggle('wall');
    if (mode === 'wall' && [...NEXT_KEYS, 'ArrowDown'].includes(key)) this.#moveOnWall?.(1);
    if (mode === 'wall' && [...BACK_KEYS, 'ArrowUp'].includes(key)) this.#moveOnWall?.(-1);
    if (mode !== 'slide' && mode !== 'hands') return;
    if (isShifted && key === 'ArrowRight') return this.#stepEvent(1, isHeld);
    if (isShifted && key === 'ArrowLeft') return this.#stepEvent(-1, isHeld);
    if (NEXT_KEYS.includes(key)) return this.#next(isHeld);
    if (BACK_KEYS.includes(key)) return this.#back();
    if (this.#answerCount > 0) await this.#ask(key);
    if (!this.#isLocked) this.#choosePicture(key);
  }

  #toggle(mode: Mode): void {
    this.screen.setState((screen) => ({ mode: screen.mode === mode ? 'slide' : mode }));
  }

  #placeOf(step: number): Place {
    return this.#excerpt ? placeIn(this.#excerpt, step) : { step };
  }

  async #ask(key: string): Promise<void> {
    if (!['q', 'r', 't', 'h'].includes(key)) return;
    const subject = this.#subject;
    const place = this.#placeOf(subject.step);
    const { maskIndex } = scriptOf(this.#lesson, subject.step, true);
    const revealed = key === 'r' && this.#isLocked ? await this.#sceneAt(place, false) : undefined;
    this.pause();
    pressVoteKey(subject, key);
    this.#toggle(key === 'h' ? 'hands' : 'slide');
    if (revealed === undefined) goTo(place);
    else this.#play(revealed, { ...place, event: restOf(revealed, maskIndex) }, REVEAL_MS);
  }

  /** The digit of a level that is on the screen leaves the first level alone there. */
  #choosePicture(key: string): void {
    const place = placeStore.getState();
    const script = scriptOf(this.#lesson, place.step, false);
    if (key === 'l')
      changePlace({ show: showsCut(script, place) ? 'caches' : 'cut', why: undefined });
    if (key === 'y') changePlace({ why: !showsRule(script, place) });
    const against = levels[Number(key) - 1]?.level;
    if (against === undefined) return;
    const own = place.level ?? script.level;
    this.pause();
    changePlace({
      event: undefined,
      isOwnLevelFirst: false,
      against: place.against === against ? own : against,
    });
  }

  /** `undefined` for a step without a story, and for a story that cannot be played: the slide says why. */
  async #sceneAt(
    place: Place,
    isHidden = this.#voteAt(place.step).status !== 'shown',
  ): Promise<Scene | undefined> {
    if (!hasStory(this.#lesson, place.step)) return undefined;
    return playScene(scriptOf(this.#lesson, place.step, isHidden), place).catch(() => undefined);
  }

  /** Shows the place, and plays the rest of its step after the delay. Reduced motion skips to the end. */
  #play(scene: Scene | undefined, place: Place, delayMs: number): void {
    if (this.#isLeft) return;
    this.pause();
    const { event: start = Infinity } = place;
    if (scene === undefined || start >= scene.rows.length || motionMs(1) === 0)
      return goTo({ ...place, event: undefined });
    goTo(place);
    this.screen.setState({ isPlaying: true });
    const advance = (from: number) => {
      if (from >= scene.rows.length) return this.#complete();
      const event = eventAfter(scene, from);
      changePlace({ event });
      this.#timer = setTimeout(() => advance(event), eventMsOf(scene, event));
    };
    this.#timer = setTimeout(() => advance(start), delayMs);
  }

  #complete(): void {
    this.pause();
    changePlace({ event: undefined });
  }

  /** Rests the stage before the first step, at the story's own level. */
  async #introduce({ step, level }: Place): Promise<void> {
    const own = level ?? scriptOf(this.#lesson, step, false).level;
    const place = { step, level, against: own, why: false, show: INTRO };
    const scene = await this.#sceneAt(place);
    if (!this.#isLeft) goTo({ ...place, event: scene && restOf(scene) });
  }

  /** A step begins with its text on the resting stage. Its vote opens with it. */
  async #enter(target: Place): Promise<void> {
    const script = scriptOf(this.#lesson, target.step, false);
    const place = tellsOwnLevelFirst(script)
      ? { ...target, against: target.level ?? script.level, why: false, isOwnLevelFirst: true }
      : target;
    const scene = await this.#sceneAt(place);
    this.#toggle('slide');
    this.#play(scene, { ...place, event: scene && restOf(scene) }, SITUATION_MS);
    if (this.#answerCount > 0 && !this.#isLeft) openNewVote(this.#subject);
  }

  async #stepEvent(direction: 1 | -1, isHeld: boolean): Promise<void> {
    this.pause();
    const place = placeStore.getState();
    const scene = place.show === INTRO ? undefined : await this.#sceneAt(place);
    if (scene === undefined || scene.script.timing !== undefined)
      return direction > 0 ? this.#next(isHeld) : this.#back();
    const event = Math.min(place.event ?? Infinity, scene.rows.length);
    if (direction < 0) return changePlace({ event: eventBefore(scene, Math.max(1, event)) });
    if (event < scene.rows.length) return changePlace({ event: eventAfter(scene, event) });
    // The next step then waits at its beginning, for one event with each press.
    await this.#next(isHeld);
    this.pause();
  }

  async #next(isHeld: boolean): Promise<void> {
    if (this.screen.getState().isPlaying) return this.#complete();
    const place = placeStore.getState();
    if (place.show === INTRO) return this.#enter(this.#placeOf(place.step));
    const scene = await this.#sceneAt(place);
    if ((place.event ?? Infinity) < (scene?.rows.length ?? 0)) return this.#play(scene, place, 0);
    if (place.isOwnLevelFirst) {
      const second = this.#placeOf(place.step);
      const replay = await this.#sceneAt(second);
      return this.#play(replay, { ...second, event: replay && restOf(replay) }, SITUATION_MS);
    }
    if (this.#isLocked) {
      // A held key stops at the question, or it would reveal the answer before anybody has voted.
      if (!isHeld) await this.#ask(voteAt(this.#subject).status === 'ready' ? 'q' : 'r');
      return;
    }
    const next = this.#placeBeside(this.#subject.step, 1);
    if (next === undefined) return;
    const isSameStory = this.#lesson.steps[next.step - 1]?.story.length === 0;
    await this.#enter({
      ...next,
      show: isSameStory && place.show === 'cut' ? 'cut' : undefined,
      why: next.why ?? (place.why || undefined),
    });
  }

  async #back(): Promise<void> {
    const place = placeStore.getState();
    const { step } = this.#subject;
    const vote = this.#voteAt(step);
    // A vote opens by itself, so it holds the presenter only once somebody has answered.
    if (vote.status === 'open' && turnoutOf(vote, 0).answered > 0) return;
    this.pause();
    if (this.#excerpt?.intro && this.#excerpt.steps[0] === step && place.show !== INTRO)
      return this.#introduce(place);
    const before = this.#placeBeside(step, -1);
    if (before === undefined) return;
    this.#toggle('slide');
    goTo(before);
  }
}
