/**
 * What a test puts in the place of a part that works: protocol decisions, and what stands around a
 * role. Made anew for each run, since some of it remembers.
 */
import type { ProtocolStrategies } from '@stormglass/core';
import type { FunctionHost, Ports, RoleMessage, Store } from '@stormglass/runtime';

/** Stands between a role and the network. */
export interface Interceptor {
  /** What the role gets as its ports. */
  readonly ports: Ports;
  readonly receive: (message: RoleMessage, pass: (message: RoleMessage) => void) => void;
}

export interface Planted {
  readonly strategies?: ProtocolStrategies | undefined;
  /** Called for each executor, with the host that it would have. */
  readonly host?: ((host: FunctionHost) => FunctionHost) | undefined;
  /** Called for each storage node that starts. */
  readonly interceptStorage?: ((ports: Ports) => Interceptor) | undefined;
  /** Called for each storage node that starts, with the store that it would have. */
  readonly store?: ((store: Store) => Store) | undefined;
}

/** Puts a defect in. */
export type Plant = () => Planted;
