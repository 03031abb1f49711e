/**
 * Compares what the carrier has booked with what a run's handler was told
 * (docs/internals/runs.md#families-and-handlers).
 */
import type { SimHistory } from '../history/history.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { shipKeyOf, type HandlerReport } from '../schedule/ship-step.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkShipments(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  const steps = values === undefined ? [] : clients.flat().filter((step) => step.do === 'ship');
  const lookups = history.filter((entry) => entry.kind === 'looked-up');
  // A machine that is taken for lost may still run a segment that has ended for the controller.
  const hasLostMachine = history.some(({ kind }) => kind === 'machine-end');
  return steps.flatMap(({ name: step, isShielded, hasCheckpoint, runs }) =>
    runs.flatMap(({ fails }, index) => {
      const name = exitNameOf(step, index);
      const status = lookups.findLast((lookup) => lookup.name === name)?.status;
      if (status === undefined) return [];
      const [booked, handled] = (['booked', 'handled'] as const).map((part) =>
        Number(values?.get(shipKeyOf(name, part)) ?? 0),
      );
      const report: Partial<HandlerReport> = JSON.parse(
        values?.get(shipKeyOf(name, 'told')) ?? '{}',
      );
      const { length: parcels } = history.filter(
        (one) => one.kind === 'parcel' && one.name === name,
      );
      const violations: Violation[] = [];
      const broken = (kind: string, what: string): void =>
        void violations.push({ kind, sentence: `${name} is ${status}, and ${what}` });
      const isCutOff = status === 'cancelled' && parcels > 0 && booked === 0;
      if (handled !== Number(status !== 'succeeded'))
        broken('clean-up', `has had ${handled} handlers`);
      else if (handled === 1) {
        if (report.isCommitted !== (booked === 1))
          broken('clean-up', `has committed ${booked} bookings, unlike its handler's results`);
        if ((report.requests ?? 0) < parcels && !hasLostMachine)
          broken('clean-up', `its handler has learned of ${report.requests} of ${parcels} parcels`);
      }
      // A shield defers the cancellation to the end of the segment, which a later node may still fail.
      const failsInSegment = fails && !hasCheckpoint;
      if (isShielded && isCutOff && !failsInSegment && !hasLostMachine)
        broken('broken-shield', 'its shielded node has booked a parcel without committing');
      meet(
        'a shield holds a cancellation until the checkpoint',
        isShielded && status === 'cancelled' && report.hasResult === true,
      );
      meet(
        'a handler learns of a request that no commit has followed',
        isCutOff && report.requests === parcels,
      );
      return violations;
    }),
  );
}
