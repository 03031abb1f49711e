/**
 * Turns changes of the membership into `cluster.changed` events. Only the controller emits them, so each
 * comes once; a new controller begins with what has happened since its predecessor was last seen.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import {
  type ClusterView,
  compactedEvent,
  CONTROLLER,
  type MachineView,
} from '@stormglass/runtime';
import type { Machines } from '@stormglass/control';

type Change = Extract<RuntimeEvent, { kind: 'cluster.changed' }>;

const membersOf = ({ machines }: ClusterView): readonly MachineView[] =>
  machines.filter(({ state }) => state !== 'joining');

const without = (some: readonly MachineView[], others: readonly MachineView[]): MachineView[] =>
  some.filter(({ id, incarnation }) =>
    others.every((other) => other.id !== id || other.incarnation !== incarnation),
  );

/** The machines that have gone without having been asked to stop. */
export const lostBetween = (before: ClusterView, view: ClusterView): readonly MachineView[] =>
  without(membersOf(before), view.machines).filter(({ state }) => state !== 'draining');

function changesBetween(before: ClusterView, view: ClusterView): Change[] {
  const change = (what: Change['change'], id: string, machine: string): Change => ({
    kind: 'cluster.changed',
    change: what,
    id,
    machine,
    epoch: view.epoch,
  });
  const gone = without(membersOf(before), view.machines).map(({ id, state }) =>
    change(state === 'draining' ? 'machine-left' : 'machine-lost', id, id),
  );
  const joined = without(membersOf(view), membersOf(before)).map(({ id }) =>
    change('machine-joined', id, id),
  );
  const moved = [...view.holders]
    .filter(([store, { term }]) => before.holders.get(store)?.term !== term)
    .map(([store, { machine, term }]) => ({
      ...change(store === CONTROLLER ? 'controller-moved' : 'storage-moved', store, machine),
      term,
    }));
  const compacted =
    view.generation > before.generation
      ? [{ ...compactedEvent(view.generation), epoch: view.epoch }]
      : [];
  return [...gone, ...joined, ...moved, ...compacted];
}

export function emitMachineChanges(machines: Machines, emit: (event: Change) => void): void {
  let reportedView = machines.view();
  machines.onChange((view) => {
    const controller = view.holders.get(CONTROLLER)?.machine;
    if (controller === undefined) return;
    if (controller === machines.self)
      for (const change of changesBetween(reportedView, view)) emit(change);
    reportedView = view;
  });
}
