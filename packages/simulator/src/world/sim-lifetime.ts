/**
 * The lifetime of one simulated process. Its timers, disk requests and functions all run through it, so
 * they wait during a pause and never run after a crash.
 */
import type { EventQueue } from './event-queue.ts';

export class SimLifetime {
  readonly machine: string;
  #isAlive = true;
  #pausedUntilUs = 0;
  #processPauseUs = 0;

  constructor(machine: string) {
    this.machine = machine;
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Whether the process is alive and not paused. */
  isRunningAt(nowUs: number): boolean {
    return this.#isAlive && this.#pausedUntilUs <= nowUs;
  }

  end(): void {
    this.#isAlive = false;
  }

  /** For `Ports`. It includes the rest of a process pause in progress, in which the process cannot ask. */
  readonly processPauseUs = (): number => this.#processPauseUs;

  /** Stops the process, as SIGSTOP does. It learns afterwards for how long. */
  pause(nowUs: number, untilUs: number): void {
    this.#processPauseUs += Math.max(0, untilUs - Math.max(nowUs, this.#pausedUntilUs));
    this.pauseUntil(untilUs);
  }

  /** Blocks the process's thread, which is not a process pause. */
  pauseUntil(untilUs: number): void {
    this.#pausedUntilUs = Math.max(this.#pausedUntilUs, untilUs);
  }

  /** Runs `turn` now or after the pause, in call order. Runs `missed` instead if the process has died. */
  run(queue: EventQueue, turn: () => void, missed?: () => void): void {
    if (!this.#isAlive) missed?.();
    else if (this.#pausedUntilUs <= queue.nowUs) turn();
    else queue.at(this.#pausedUntilUs, () => this.run(queue, turn, missed));
  }
}
