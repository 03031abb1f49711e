/**
 * The ports that every role receives. Roles have no ambient access to time, randomness or the network.
 */
import type { Clock } from './clock.ts';
import type { EventSink } from './event-sink.ts';
import type { Random } from './random.ts';
import type { Timers } from './timers.ts';
import type { Transport } from './transport.ts';

export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly transport: Transport;
  readonly events: EventSink;
  /**
   * For how many microseconds of `clock.nowUs` this process has been paused so far, as when it is stopped or
   * its machine is frozen. Absent if nothing measures that.
   */
  readonly processPauseUs?: (() => number) | undefined;
  /** The protocol version that the cluster's machines speak now, for `speaks`. Absent without an engine. */
  readonly clusterProtocol?: (() => number) | undefined;
}
