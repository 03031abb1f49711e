/**
 * The control plane: the controller's services, and their counterparts on every machine.
 */
export {
  type EngineStatus,
  ignoreUnreachable,
  MachineEnded,
  type Machines,
  PEER_RETRY_MS,
} from './ports/machines.ts';
export { type Peers, PeerUnreachable } from './ports/peers.ts';
