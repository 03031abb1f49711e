/**
 * The ports that every role receives. Roles have no ambient access to time, randomness or the network.
 */
import type { Clock } from './clock.ts';
import type { EventSink } from './event-sink.ts';
import type { Random } from './random.ts';
import type { Timers } from './timers.ts';
import type { Transport } from './transport.ts';
import { type DagNode, type FunctionDefinition } from '@stormglass/core';

export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly transport: Transport;
  readonly events: EventSink;
  /**
   * The total time for which this process has been paused, in microseconds of `clock.nowUs`. A pause occurs
   * when the process is stopped or its machine is frozen. Absent if nothing measures pauses.
   */
  readonly processPauseUs?: (() => number) | undefined;
  /**
   * The protocol version that the cluster's machines currently use, for `speaks`. Absent on a single server.
   */
  readonly clusterProtocol?: (() => number) | undefined;
  /**
   * Proves from a function's code which keys a node may write: those that begin with one of the prefixes.
   * Where nothing can be proved, that is the empty prefix. If this port is absent, any function may write any
   * key.
   */
  readonly writtenPrefixesOf?:
    | ((definition: FunctionDefinition, node: DagNode) => readonly string[])
    | undefined;
}
