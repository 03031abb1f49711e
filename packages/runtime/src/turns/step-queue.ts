/**
 * Runs steps sequentially, starting each when the previous step has ended, with a limit on the steps per
 * event-loop turn.
 */
import type { Pieces } from './pieces.ts';

const STEPS_PER_TURN_MAX = 100;

/** A step, which calls `next` when the following step may begin. */
type Step = (next: () => void) => void;

export class StepQueue {
  readonly #pieces: Pieces;
  /** A queue of two stacks: `shift` takes linear time on a long array. */
  #added: Step[] = [];
  #reversed: Step[] = [];
  #isStepOpen = false;
  #isRunning = false;

  constructor(pieces: Pieces) {
    this.#pieces = pieces;
  }

  /** The number of steps that have not begun. */
  get length(): number {
    return this.#added.length + this.#reversed.length;
  }

  add(step: Step): void {
    this.#added.push(step);
    this.#run();
  }

  /** Adds a step that ends when `action` returns. */
  addAction(action: () => void): void {
    this.add((next) => {
      action();
      next();
    });
  }

  /** Runs `action` immediately if no step is running or queued, and otherwise queues it as a step. */
  afterSteps(action: () => void): void {
    if (!this.#isStepOpen && this.length === 0) action();
    else this.addAction(action);
  }

  /** Drops the steps that have not begun. */
  clear(): void {
    this.#added = [];
    this.#reversed = [];
  }

  /**
   * Runs the steps in a loop, because most steps end synchronously and recursion would overflow the stack.
   */
  #run(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (let steps = 0; !this.#isStepOpen && this.length > 0; steps += 1) {
      if (steps === STEPS_PER_TURN_MAX) {
        this.#pieces.later(() => {
          this.#isRunning = false;
          this.#run();
        });
        return;
      }
      if (this.#reversed.length === 0) this.#reversed = this.#added.splice(0).toReversed();
      this.#isStepOpen = true;
      this.#reversed.pop()?.(() => {
        this.#isStepOpen = false;
        this.#run();
      });
    }
    this.#isRunning = false;
  }
}
