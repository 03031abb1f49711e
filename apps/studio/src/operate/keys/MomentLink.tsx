/** Who read or wrote, leading to that event in Step. */
import type { KeyRead } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { Link } from 'wouter';
import { shortId } from '../../base/text/run-texts.ts';
import { type ListedRun, listedRunAddress } from '../../base/address/addresses.ts';
import { listInvocations } from '@stormglass/client';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { runLabelOf } from '../../base/text/run-label.ts';

const WRITERS_MAX = 50;

interface MomentLinkProps {
  readonly name: Key;
  readonly moment: ListedRun & Pick<KeyRead, 'node' | 'seq'>;
  /** Leaves out the DAG and the node. */
  readonly isShort?: boolean;
}

export function MomentLink({ name, moment, isShort = false }: MomentLinkProps) {
  const { dag, node, seq = 0, invocation } = moment;
  const backend = useBackend();
  // All links of a key share this request.
  const writers = useRequest(['writers', name], () =>
    listInvocations(backend, { wrote: name, limit: WRITERS_MAX }),
  ).value?.invocations;
  const run = writers?.find((writer) => writer.invocation === invocation);
  if (dag === undefined && moment.function === undefined)
    return <>run {shortId(invocation)}, which is not kept</>;
  const who =
    dag === undefined ? `${moment.function}()` : node === undefined ? dag : `${node} in ${dag}`;
  return (
    <Link href={listedRunAddress(moment, { t: seq, key: name })} title="Open this moment in Step">
      {!isShort && `${who}, `}
      {runLabelOf(run ?? { invocation }).text}
      {run?.apiKey && `, with the API key ${run.apiKey.name}`}
    </Link>
  );
}
