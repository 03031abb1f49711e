/** Sets the tries of several nodes in one step. Each keeps its own pause and condition. */
import type { DagNode } from '@stormglass/core';
import { useState } from 'react';
import { performGesture } from '../../base/document/document-store.ts';
import { optionsOf } from '../../base/document/document.ts';
import { countText } from '../../base/text/format-amount.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { showNote, stopInteraction } from '../canvas/interaction-store.ts';
import { retryWith, triesError } from './tries.ts';

const OFFERED_TRIES = 3;

export function TriesDialog({ nodes }: { readonly nodes: readonly DagNode[] }) {
  const [text, setText] = useState(String(OFFERED_TRIES));
  const subject = countText(nodes.length, 'node');
  async function perform() {
    const problem = triesError(text.trim() || '0');
    if (problem !== undefined) return problem;
    const tries = Number(text);
    performGesture(
      `Change the tries of ${subject}`,
      ...nodes.map((node) => ({
        type: 'set-options' as const,
        id: node.id,
        options: { ...optionsOf(node), retry: retryWith(node, tries) },
      })),
    );
    showNote(`${tries === 1 ? 'One try' : `Up to ${tries} tries`} for ${subject}.`);
    return undefined;
  }
  return (
    <ActionDialog
      title={`Tries of ${subject}`}
      action="Set the tries"
      perform={perform}
      onClose={stopInteraction}
    >
      <Field label="Tries" isMono autoFocus isSelectedAtFirst value={text} onChange={setText} />
      <p>
        A node that fails is called again after a pause. Requests from a failed try are sent again.
      </p>
    </ActionDialog>
  );
}
