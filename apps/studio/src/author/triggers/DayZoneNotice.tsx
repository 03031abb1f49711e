/** Warns that the blocks of a schedule's DAG take their day from another time zone. */
import { getDag } from '@stormglass/client';
import { Link } from 'wouter';
import { dagAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { otherDayZoneOf } from '../../base/document/day-zones.ts';

export function DayZoneNotice({ dag, zone }: { readonly dag: string; readonly zone: string }) {
  const backend = useBackend();
  const { value } = useRequest(['DAG of schedule', dag], () => getDag(backend, dag));
  const other = value && otherDayZoneOf(value.nodes, zone);
  if (other === undefined) return null;
  return (
    <Notice tone="warning" data-testid="day-zone">
      The blocks of {dag} use the <i>start day</i> of {other}, which can be another day than in{' '}
      {zone}. To change that, save the trigger, <Link href={dagAddress(dag)}>open the DAG</Link>,
      apply the fix of its warning, and publish.
    </Notice>
  );
}
