/** Names the writes and requests of a run that a new one would make again. */
import { getEffects } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { type NodeId, topNodeOf } from '@stormglass/core';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { requestText } from '../../text/effect-texts.ts';
import { nodesText } from '../../text/wait-texts.ts';
import { Notice } from '../../ui/Notice.tsx';

interface RepeatsProps {
  readonly run: Pick<InvocationStatus, 'invocation' | 'isDryRun'>;
  /** The nodes that run again; by default all. */
  readonly nodes?: ReadonlySet<NodeId> | undefined;
}

export function Repeats({ run: { invocation, isDryRun }, nodes }: RepeatsProps) {
  const backend = useBackend();
  const { value, problem } = useRequest(['repeats', invocation], () =>
    getEffects(backend, invocation),
  );
  if (isDryRun === true)
    return (
      <Notice tone="warning" data-testid="repeats">
        That was a dry run. The new run writes real keys, and sends its requests.
      </Notice>
    );
  if (value === undefined) {
    return problem === undefined ? (
      <p role="status">Looking up what it wrote and sent…</p>
    ) : (
      <Notice tone="warning">It is not known what it would repeat. {problem.detail}</Notice>
    );
  }
  const runsAgain = ({ node = '' }: { readonly node?: string | undefined }): boolean =>
    nodes?.has(topNodeOf(node)) ?? true;
  const writes = [...value.committed, ...value.dropped].filter(runsAgain);
  const keys = [...new Set(writes.map(({ key }) => key))];
  const requests = [...new Set(value.requests.filter(runsAgain).map(requestText))];
  const unknown = value.unknown.requests ?? value.unknown.writes;
  const isCut = Object.values(value.omitted).some((count) => count > 0);
  if (keys.length + requests.length === 0 && unknown === undefined && !isCut) {
    return (
      <p data-testid="repeats">
        Last time {nodes ? 'these nodes' : 'it'} wrote no key and sent no request.
      </p>
    );
  }
  return (
    <Notice tone="warning" data-testid="repeats">
      {keys.length > 0 && (
        <p>
          <strong>It would write again:</strong> {nodesText(keys)}.
        </p>
      )}
      {requests.length > 0 && (
        <p>
          <strong>It would send again:</strong> {nodesText(requests)}. A new run has new values of{' '}
          <code>cloud.invocation.key</code>, so the service may act twice.
        </p>
      )}
      {isCut && <p>The run has more writes or requests than are named here.</p>}
      {unknown !== undefined && (
        <p>
          <strong>It is not known what else it would repeat.</strong> {unknown}
        </p>
      )}
    </Notice>
  );
}
