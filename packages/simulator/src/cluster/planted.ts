/**
 * The hooks for planting a defect: replaced protocol decisions, and wrappers around roles and ports.
 */
import type { Peers, SpaceControl } from '@stormglass/control';
import type { Key, ProtocolStrategies } from '@stormglass/core';
import type {
  Address,
  Engine,
  FunctionHost,
  Machine,
  MachineOptions,
  Ports,
  RoleMessage,
  ServerRoles,
  ServerRolesOptions,
  Store,
} from '@stormglass/runtime';

/** Intercepts a role's incoming and outgoing messages. */
export interface Interceptor {
  /** The ports that the role gets instead of the real ones. */
  readonly ports: Ports;
  readonly receive: (message: RoleMessage, pass: (message: RoleMessage) => void) => void;
}

interface InterceptedNode {
  readonly address: Address;
  readonly ownerOf: (key: Key) => Address;
  /** Whether it restarts while the other nodes run. */
  readonly isAlone: boolean;
}

export interface Planted {
  readonly strategies?: ProtocolStrategies | undefined;
  /** Wraps each executor's function host. */
  readonly host?: ((host: FunctionHost) => FunctionHost) | undefined;
  /** With separate roles: called for each storage node that starts. */
  readonly interceptStorage?: ((ports: Ports, node: InterceptedNode) => Interceptor) | undefined;
  /** Wraps the store of each storage node that starts. */
  readonly store?: ((store: Store) => Store) | undefined;
  /** On a single server: creates its roles, with other options or inside a wrapper. */
  readonly server?:
    | ((
        options: ServerRolesOptions,
        create: (options: ServerRolesOptions) => ServerRoles,
      ) => ServerRoles)
    | undefined;
  /** With machines: wraps the engine itself, behind the network. */
  readonly engine?: ((engine: Engine) => Engine) | undefined;
  /** With services: wraps the store that a controller gives them. */
  readonly controllerStore?: ((store: Store) => Store) | undefined;
  /** With services: replaces methods of those of each machine, before they start. */
  readonly services?: ((control: SpaceControl) => void) | undefined;
  /** With services: wraps the calls of each machine to the others. */
  readonly peers?: ((peers: Peers) => Peers) | undefined;
  /** With machines: creates each one, with wrapped ports or inside a wrapper. */
  readonly machine?:
    | ((options: MachineOptions, create: (options: MachineOptions) => Machine) => Machine)
    | undefined;
}

/** Creates the hooks. Called once per run, since some have state. */
export type Plant = () => Planted;
