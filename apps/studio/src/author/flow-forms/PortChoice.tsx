/** The popover that asks where a value goes that was dropped on a node with several ports. */
import type { DagNode } from '@stormglass/core';
import { drawLink } from '../canvas/gestures.ts';
import { type Interaction, stopInteraction } from '../canvas/interaction-store.ts';
import { Choices } from './Choices.tsx';
import { NodePopover } from './NodePopover.tsx';
import { usePorts } from './use-ports.ts';
import styles from './Forms.module.css';

interface PortChoiceProps extends Omit<Extract<Interaction, { kind: 'choosing-port' }>, 'node'> {
  readonly node: DagNode;
}

export function PortChoice({ node, source, moved }: PortChoiceProps) {
  const choose = (parameter: string | undefined) => () => {
    stopInteraction();
    drawLink(source, { node: node.id, parameter }, moved);
  };
  const choices = [
    ...usePorts(node).map((title) => ({ title, choose: choose(title) })),
    {
      title: 'Only after',
      hint: `Runs after ${source.node}, and gets no value`,
      choose: choose(undefined),
    },
  ];
  return (
    <NodePopover node={node.id} label={`Connect ${source.node} to ${node.id}`}>
      <h3 className={styles['heading']}>Which port of {node.id}?</h3>
      <Choices label="Ports" choices={choices} />
    </NodePopover>
  );
}
