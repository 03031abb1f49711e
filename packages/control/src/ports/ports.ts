/**
 * The ports that every service receives. Services have no ambient access to time, randomness or the disk.
 */
import type { Clock, Codec, Random, Timers, TurnQueue } from '@stormglass/runtime';

export interface ControlPorts {
  /** For durations. */
  readonly clock: Pick<Clock, 'nowUs'>;
  /** Milliseconds since 1970, as the system has them; may jump. */
  readonly nowMs: () => number;
  readonly timers: Timers;
  /** Unpredictable in production, so ids and secrets may be drawn from it. */
  readonly random: Random;
  /** The queue through which long work yields. */
  readonly turns: Pick<TurnQueue, 'isSliceOver' | 'nextTurn' | 'finish' | 'add'>;
  /** Makes the codec of a stored record. `parse` throws on anything but a `T`. */
  readonly codecOf: <T>(parse: (value: unknown) => T) => Codec<T>;
  readonly warn: (error: unknown, message: string) => void;
  readonly onBug: (error: unknown) => void;
}
