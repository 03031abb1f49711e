/** Says which nodes the next run will not call. Loaded lazily. */
import type { DagName, NodeId } from '@stormglass/core';
import { changeForm } from '../../document/run-form-store.ts';
import { namesText } from '../../text/event-sentence.ts';
import { Button } from '../../ui/Button.tsx';
import { Notice } from '../../ui/Notice.tsx';

export function MockNote({
  dag,
  nodes,
}: {
  readonly dag: DagName;
  readonly nodes: readonly NodeId[];
}) {
  return (
    <Notice tone="warning">
      Mocked in runs from this form, and so not called: {namesText(nodes)}.{' '}
      <Button size="small" onPress={() => changeForm(dag, { mocks: new Map() })}>
        Remove the mocks
      </Button>
    </Notice>
  );
}
