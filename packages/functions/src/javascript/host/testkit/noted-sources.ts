/**
 * Stands in for the executor in tests of repeatable times and random numbers.
 */
import type { ClockReadings, EarlierClock, Repeatable } from '@stormglass/runtime';

export class NotedSources implements Repeatable {
  readings: ClockReadings = [];
  hasDrawn = false;
  readonly #key: string;
  readonly #earlier: EarlierClock | undefined;

  constructor(key: string, earlier?: EarlierClock) {
    this.#key = key;
    this.#earlier = earlier;
  }

  readonly randomKey = (): string => this.#key;
  readonly uuidTag = (): string => '0badc0de';
  readonly earlierClock = (): EarlierClock | undefined => this.#earlier;

  readonly noteDrawn = (): void => {
    this.hasDrawn = true;
  };

  readonly noteClock = (readings: ClockReadings): void => {
    this.readings = [...this.readings, ...readings];
  };
}
