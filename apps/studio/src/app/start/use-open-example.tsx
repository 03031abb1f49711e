/** Installs an example and opens it. If somebody has changed its data, it asks first. */
import { installExample } from '@stormglass/client';
import type { Example, ExampleInstalled } from '@stormglass/contract';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { dagAddress, liveAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { namesText } from '../../base/text/phrases.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { fillForm } from '../example-arguments.ts';

function noteOf(example: Example, { dag, keyPrefix }: ExampleInstalled): string | null {
  if (keyPrefix !== undefined)
    return `You have keys like this example’s, so its keys begin with “${keyPrefix}”.`;
  return dag === example.dag
    ? null
    : `${example.dag} was changed. This is a copy of the original example.`;
}

/**
 * `feedback` is the question or the refusal, for the caller to show.
 * @param startTraffic if given, the example opens in Live once this has resolved without a refusal
 */
export function useOpenExample(
  example: Example,
  startTraffic?: (dag: string) => Promise<string | undefined>,
) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const [isOpening, setOpening] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const [changed, setChanged] = useState<ExampleInstalled>();

  async function show(installed: ExampleInstalled) {
    setChanged(undefined);
    fillForm(installed.dag, example);
    const note = noteOf(example, installed);
    const problem = await startTraffic?.(installed.dag);
    // Only the editor shows a note.
    const isLive = startTraffic !== undefined || (example.traffic !== undefined && note === null);
    if (problem !== undefined) setRefusal(problem);
    else navigate((isLive ? liveAddress : dagAddress)(installed.dag), { state: note });
  }

  async function open(restoreKeys = false) {
    setChanged(undefined);
    setOpening(true);
    setRefusal(undefined);
    const response = await installExample(backend, example.id, { restoreKeys });
    if (!response.ok) setRefusal(response.problem.detail);
    else if (response.value.changedKeys === undefined) await show(response.value);
    else setChanged(response.value);
    setOpening(false);
  }

  const feedback = (
    <>
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
      {changed?.changedKeys !== undefined && (
        <Dialog
          title="The data of this example was changed"
          isOpen
          onClose={() => setChanged(undefined)}
          actions={
            <>
              <Button onPress={() => open(true)}>Restore</Button>
              <Button variant="primary" onPress={() => show(changed)}>
                Open with the changes
              </Button>
            </>
          }
        >
          Restore writes the original data over {namesText(changed.changedKeys)}, for everybody on
          this server.
        </Dialog>
      )}
    </>
  );
  return { open: () => void open(), isOpening, feedback };
}
