/** The popover that gives a node a made-up result, for the runs that the form starts. */
import { PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { stopInteraction } from '../canvas/interaction-store.ts';
import { useOpenDocument } from '../../base/document/document-store.ts';
import { changeForm, formOf, mockId } from '../../base/document/run-form-store.ts';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { Field } from '../../base/ui/Field.tsx';
import { NodePopover } from './NodePopover.tsx';
import { PopoverFoot } from './PopoverFoot.tsx';

export function MockPopover({ node }: { readonly node: NodeId }) {
  const dag = useOpenDocument(({ name }) => name);
  const last = useNodeRun(node)?.result ?? '';
  const kept = formOf(dag).mocks.get(mockId(node));
  // A preview of the full length may be cut.
  const [text, setText] = useState(kept ?? (last.length < PREVIEW_LENGTH_MAX ? last : ''));
  const typed = readTyped(text);
  const error = typed.kind === 'refused' ? typed.reason : undefined;
  function submit() {
    if (error !== undefined) return;
    const mocks = new Map(formOf(dag).mocks).set(mockId(node), text);
    if (typed.kind === 'empty') mocks.delete(mockId(node));
    changeForm(dag, { mocks });
    stopInteraction();
  }
  return (
    <NodePopover node={node} label={`Mock ${node}`}>
      <Field
        label={`Mock the result of ${node}`}
        hint="JSON, or a text. Your runs then do not call the node. It is no part of the DAG; empty removes it."
        isMono
        isSelectedAtFirst
        autoFocus
        value={text}
        error={error}
        onChange={setText}
        onKeyDown={(event) => {
          if (event.key === 'Enter') submit();
          else event.continuePropagation();
        }}
      />
      <PopoverFoot
        action={typed.kind === 'empty' && kept !== undefined ? 'Remove the mock' : 'Mock'}
        isDisabled={error !== undefined}
        onPress={submit}
      />
    </NodePopover>
  );
}
