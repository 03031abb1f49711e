/** Names the DAGs whose published blocks can succeed although items are missing. */
import type { DagDetail } from '@stormglass/contract';
import { Fragment } from 'react';
import { Link } from 'wouter';
import { dagAddress } from '../../base/address/addresses.ts';
import { lossyNodesOf } from '../../base/blocks/lossy-code.ts';
import { useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { Notice } from '../../base/ui/Notice.tsx';

export function LossyDags({ dags }: { readonly dags: readonly DagDetail[] }) {
  const functions = useBlockSources();
  const lossy = dags.filter(({ nodes }) => lossyNodesOf({ nodes, functions }).length > 0);
  if (lossy.length === 0) return null;
  return (
    <Notice tone="warning" data-testid="lossy-dags">
      {lossy.map(({ name }, at) => (
        <Fragment key={name}>
          {at > 0 && (at === lossy.length - 1 ? ' and ' : ', ')}
          <Link href={dagAddress(name)}>{name}</Link>
        </Fragment>
      ))}{' '}
      can succeed with missing items, because older blocks may stop at the first page, or take a
      refusal for a success. Open {lossy.length === 1 ? 'it' : 'each'}, press{' '}
      <i>Update the blocks</i>, and publish.
    </Notice>
  );
}
