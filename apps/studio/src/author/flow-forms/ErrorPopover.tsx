/** The popover of the block On error: more tries, or an output for the error. */
import type { DagNode } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import { optionsOf } from '../../base/document/document.ts';
import { openOptions } from '../../base/document/inspector-tab-store.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { showNote, stopInteraction } from '../canvas/interaction-store.ts';
import { Choices } from './Choices.tsx';
import { NodePopover } from './NodePopover.tsx';
import { keepOutput } from './OutputPopover.tsx';
import styles from './Forms.module.css';

const TRIES = 3;

/** Reaches all selected nodes if this one is among them. */
function tryAgain(node: DagNode): void {
  const { nodes: selected } = selectionStore.getState();
  const nodes = (
    selected.has(node.id) ? getDocument().nodes.filter(({ id }) => selected.has(id)) : [node]
  ).filter(({ retry, wait }) => (retry ?? wait) === undefined);
  const names = nodes.length === 1 ? node.id : `${nodes.length} nodes`;
  const retry = { maxRetries: TRIES - 1 };
  stopInteraction();
  performGesture(
    `Try ${names} again`,
    ...nodes.map((one): Command => ({
      type: 'set-options',
      id: one.id,
      options: { ...optionsOf(one), retry },
    })),
  );
  showNote(
    `Up to ${TRIES} tries for ${names}. A request that a failed try has sent is sent again.`,
  );
}

export function ErrorPopover({ node }: { readonly node: DagNode }) {
  const { id, retry, wait } = node;
  function changeTries() {
    stopInteraction();
    selectNode(id);
    openOptions();
  }
  const choices = [
    retry === undefined
      ? {
          title: 'Try again',
          hint: `Up to ${TRIES} tries, with a short pause`,
          choose: () => tryAgain(node),
        }
      : {
          title: 'Change the tries',
          hint: `It has up to ${retry.maxRetries + 1}`,
          choose: changeTries,
        },
    {
      title: 'Branch',
      hint: 'Adds an output that goes on if it fails',
      choose: () => keepOutput(id, undefined, { when: 'error' }),
    },
  ];
  return (
    <NodePopover node={id} label={`On an error of ${id}`}>
      <h3 className={styles['heading']}>If {id} fails</h3>
      {wait === undefined ? (
        <Choices label="On error" choices={choices} />
      ) : (
        <p>A wait is not tried again. Draw lines from its answers, and from its time-out.</p>
      )}
    </NodePopover>
  );
}
