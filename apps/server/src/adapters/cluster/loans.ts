/**
 * Connects the scheduler's wish for a worker with other labels to the machines that have them.
 */
import { offeredLabels } from '@stormglass/core';
import type { MachineLinks, Supervisor } from '@stormglass/node';
import type { ClusterView, MachineOptions } from '@stormglass/runtime';

interface LoanDependencies {
  readonly links: MachineLinks;
  readonly view: () => ClusterView;
  /** `undefined` while the machine starts. */
  readonly supervisor: () => Supervisor | undefined;
}

export const loansOf = ({
  links,
  view,
  supervisor,
}: LoanDependencies): MachineOptions['loans'] => ({
  lenders: () =>
    view()
      .machines.filter(({ id, state }) => state === 'ready' && id !== links.self.id)
      .toSorted((a, b) => a.busy - b.busy)
      .map((machine) => ({ id: machine.id, labels: offeredLabels(machine) })),
  borrow: (lender, over) => {
    const loan = { lender, openTunnel: () => links.openTunnel(lender.id, 'worker') };
    const joined = supervisor()?.addWorker({ isExtra: true, loan });
    Promise.resolve(joined).then(
      (worker) => over(worker !== undefined),
      () => over(false),
    );
  },
  giveBack: (worker) => supervisor()?.drainWorker(worker),
});
