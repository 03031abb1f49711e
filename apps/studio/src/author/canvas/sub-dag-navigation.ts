/** Into a sub-DAG and out again. The address holds the way back. */
import type { SubDagNode } from '@stormglass/core';
import { navigate } from 'wouter/use-browser-location';
import { outerDagsOf, subDagAddress } from '../../base/address/addresses.ts';
import { inThisSpace } from '../../base/address/space-address.ts';
import { documentStore } from '../../base/document/document-store.ts';

export function openSubDag({ dag }: Pick<SubDagNode, 'dag'>): void {
  const from = [...outerDagsOf(location.search), documentStore.getState().name];
  navigate(inThisSpace(subDagAddress(dag, from)));
}

export function leaveSubDag(): void {
  const from = outerDagsOf(location.search);
  const outer = from.at(-1);
  if (outer !== undefined) navigate(inThisSpace(subDagAddress(outer, from.slice(0, -1))));
}
