/**
 * The changes of a cluster's state, as pure functions. Several may go into one compare-and-set, which
 * begins the epoch `state.epoch + 1`. Each returns the same object if it changes nothing.
 */
import {
  type MachineId,
  machineIdOf,
  MACHINES_MAX,
  numberOfMachine,
  type StorageId,
} from '@stormglass/core';
import { CONTROLLER, type StoreName } from '../ports/engine.ts';
import { assign } from './assign.ts';
import {
  type ClusterState,
  isServing,
  type Member,
  memberIdOf,
  memberOf,
  type Reports,
  storageIdsOf,
  tenureOf,
} from './cluster-state.ts';

export type JoinRequest = Pick<Member, 'address' | 'release' | 'leaseMs' | 'nonce'>;

export const lowestFreeNumber = (state: ClusterState): MachineId | undefined =>
  Array.from({ length: MACHINES_MAX }, (_, index) => machineIdOf(index + 1)).find(
    (id) => memberOf(state, id) === undefined && state.settling[id] === undefined,
  );

export function withJoined(
  state: ClusterState,
  id: MachineId,
  joinRequest: JoinRequest,
): ClusterState {
  const incarnation = (state.incarnations[id] ?? 0) + 1;
  const joined: Member = {
    ...joinRequest,
    id,
    incarnation,
    state: 'joining',
    joinedEpoch: state.epoch + 1,
  };
  return {
    ...state,
    members: [...state.members, joined].toSorted(
      (a, b) => numberOfMachine(a.id) - numberOfMachine(b.id),
    ),
    incarnations: { ...state.incarnations, [id]: incarnation },
  };
}

/**
 * Removes members and leaves their stores without a holder. Removing the last serving member ends the
 * generation. That frees every machine number, because the next generation has its own writer ids.
 */
export function withEnded(state: ClusterState, ids: readonly MachineId[]): ClusterState {
  if (ids.length === 0) return state;
  const isGone = (id: MachineId | undefined): boolean => id !== undefined && ids.includes(id);
  const members = state.members.filter(({ id }) => !isGone(id));
  const stores = Object.fromEntries(
    Object.entries(state.stores).map(([name, tenure]) => [
      name,
      isGone(tenure.machine) ? { ...tenure, machine: undefined } : tenure,
    ]),
  );
  const bootstrapper = isGone(state.founder) ? undefined : state.founder;
  const rest = { ...state, members, stores, founder: bootstrapper };
  if (!members.some(isServing))
    return { ...rest, founding: undefined, compaction: undefined, settling: {} };
  const settling = { ...state.settling };
  for (const member of state.members) {
    if (isGone(member.id) && isServing(member)) settling[member.id] = state.epoch + 1;
  }
  return { ...rest, settling };
}

/** Frees the machine numbers whose last owner can no longer have a write in progress at any storage node. */
export function withFreed(state: ClusterState, reports: Reports): ClusterState {
  const hasSettled = (node: StorageId, endedEpoch: number): boolean => {
    const { machine, sinceEpoch } = tenureOf(state, node);
    const holder = machine === undefined ? undefined : memberOf(state, machine);
    const settledEpoch = (holder && reports.get(memberIdOf(holder))?.settledEpoch) ?? 0;
    return settledEpoch >= Math.max(endedEpoch, sinceEpoch);
  };
  const all = Object.entries(state.settling);
  const left = all.filter(([, epoch]) => !storageIdsOf(state).every((id) => hasSettled(id, epoch)));
  return left.length === all.length ? state : { ...state, settling: Object.fromEntries(left) };
}

/**
 * If no generation is running or being bootstrapped, makes `bootstrapper` begin the next generation and take
 * every store.
 */
export function withBootstrapper(
  state: ClusterState,
  bootstrapper: MachineId,
  nowMs: number,
): ClusterState {
  if (state.founding !== undefined || state.founder !== undefined) return state;
  const generation = state.generation + 1;
  const begun = {
    ...state,
    founder: bootstrapper,
    generation,
    originMs: nowMs,
    compactedTo: undefined,
  };
  return withMoved(
    begun,
    Object.keys(state.stores).map((store) => [store, bootstrapper]),
  );
}

export function withMemberState(
  state: ClusterState,
  id: MachineId,
  next: 'ready' | 'draining',
): ClusterState {
  const members = state.members.map((member) =>
    member.id === id ? { ...member, state: next } : member,
  );
  return { ...state, members };
}

/** A member that is starting gets no storage nodes while another can hold them. */
export function withStarting(
  state: ClusterState,
  id: MachineId,
  isStarting: boolean,
): ClusterState {
  if ((memberOf(state, id)?.isStarting ?? false) === isStarting) return state;
  const members = state.members.map((member) =>
    member.id === id ? { ...member, isStarting: isStarting || undefined } : member,
  );
  return { ...state, members };
}

/** Leaves the controller without a holder if this member holds it and is draining. */
export function withoutController(state: ClusterState, id: MachineId): ClusterState {
  const tenure = tenureOf(state, CONTROLLER);
  if (tenure.machine !== id || memberOf(state, id)?.state !== 'draining') return state;
  return { ...state, stores: { ...state.stores, [CONTROLLER]: { ...tenure, machine: undefined } } };
}

/** The bootstrapping machine becomes ready, and others may join its generation. */
export const withBootstrapped = (
  state: ClusterState,
  bootstrapper: MachineId,
  bootstrap: ClusterState['founding'],
): ClusterState => ({
  ...withMemberState(state, bootstrapper, 'ready'),
  founder: undefined,
  founding: bootstrap,
});

/** Each storage node's next holder. Draining and starting machines get nodes only while there is no other. */
export function assignmentOf(state: ClusterState): ReadonlyMap<StorageId, MachineId> {
  const holders = new Map(storageIdsOf(state).map((id) => [id, tenureOf(state, id).machine]));
  const ready = readyOf(state).flatMap(({ id, isStarting }) => (isStarting === true ? [] : [id]));
  if (ready.length > 0) return assign(holders, ready);
  const serving = state.members.filter(isServing).map(({ id }) => id);
  const next = assign(holders, serving);
  for (const [node, holder] of holders) if (holder !== undefined) next.set(node, holder);
  return next;
}

/**
 * Begins a new term for each store without a holder, and for each node in `released`, which its holder has
 * closed. The controller goes to the newest machine that has finished starting, because that machine will be
 * replaced last.
 */
export function withAssigned(state: ClusterState, released: ReadonlySet<StorageId>): ClusterState {
  const isUnheld = (store: StoreName): boolean => tenureOf(state, store).machine === undefined;
  if (released.size === 0 && !Object.keys(state.stores).some(isUnheld)) return state;
  const moves = [...assignmentOf(state)].filter(([node]) => isUnheld(node) || released.has(node));
  const [youngest] = readyOf(state).toSorted(
    (a, b) =>
      Number(a.isStarting === true) - Number(b.isStarting === true) ||
      b.joinedEpoch - a.joinedEpoch,
  );
  if (youngest !== undefined && isUnheld(CONTROLLER)) moves.push([CONTROLLER, youngest.id]);
  return withMoved(state, moves);
}

const readyOf = ({ members }: ClusterState): Member[] =>
  members.filter(({ state }) => state === 'ready');

function withMoved(
  state: ClusterState,
  moves: readonly (readonly [StoreName, MachineId])[],
): ClusterState {
  if (moves.length === 0) return state;
  const stores = { ...state.stores };
  for (const [store, machine] of moves) {
    stores[store] = { machine, term: tenureOf(state, store).term + 1, sinceEpoch: state.epoch + 1 };
  }
  return { ...state, stores };
}
