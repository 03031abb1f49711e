/** Tells a presenter that followers may not read this run, and offers to repeat it where they may. */
import type { ApiResult } from '@stormglass/client';
import type { CopyMade, InvocationStatus } from '@stormglass/contract';
import { useState } from 'react';
import { withBase } from '../../../base/address/base-path.ts';
import { call } from '../../../base/class/api.ts';
import { Dock } from '../../../base/class/Dock.tsx';
import { FormModal } from '../../../base/class/FormModal.tsx';
import { leadAddress } from '../../../base/class/lead-address.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';

async function repeatInClass(
  space: string,
  record: InvocationStatus,
  hasData: boolean,
): Promise<ApiResult<unknown>> {
  const copy = await call<CopyMade>('POST', '/spaces/class/copies', {
    from: { space, dag: record.dag },
    data: hasData,
  });
  if (!copy.ok) return copy;
  const name = copy.value.dag;
  const response = await call<{ invocation: string }>(
    'POST',
    `/spaces/class/dags/${encodeURIComponent(name)}/invocations`,
    {
      arguments: record.arguments,
      consistency: record.consistency,
    },
  );
  // A run that fails is worth showing too.
  const run = response.ok ? response.value.invocation : response.problem['invocation'];
  if (typeof run !== 'string') return response;
  location.assign(`${leadAddress({ dag: { name }, run, t: 0 })}&present=1`);
  return copy;
}

interface UnreadableRunProps {
  readonly space: string;
  readonly record: InvocationStatus | undefined;
}

export function UnreadableRun({ space, record }: UnreadableRunProps) {
  const [status, setStatus] = useState<'shown' | 'asking' | 'hidden'>('shown');
  if (status === 'hidden') return null;
  const canCopy = record?.dag !== undefined && record.deleted !== true;
  return (
    <Dock label="Presenting">
      <p role="status">
        <b>The class cannot follow this run.</b> It is in{' '}
        {space === 'main' ? <code>main</code> : 'a private space'}, and followers read only the
        class space.
      </p>
      {canCopy ? (
        <TouchButton variant="primary" onClick={() => setStatus('asking')}>
          Run a copy in the class space
        </TouchButton>
      ) : (
        <a href={withBase('/s/class/')}>Open the class space</a>
      )}
      <TouchButton variant="plain" onClick={() => setStatus('hidden')}>
        Only on the wall
      </TouchButton>
      {canCopy && status === 'asking' && (
        <FormModal
          title="Run a copy in the class space"
          action="Copy and run"
          onSubmit={(field) => repeatInClass(space, record, field('data') !== '')}
          onClose={() => setStatus('shown')}
        >
          <p>
            This copies <code>{record.dag}</code> and its functions as they are now, and runs them
            with the same inputs and level. The new run may go differently. Everybody in the class
            can read the copy.
          </p>
          <label>
            <input type="checkbox" name="data" defaultChecked />
            with its data
          </label>
        </FormModal>
      )}
    </Dock>
  );
}
