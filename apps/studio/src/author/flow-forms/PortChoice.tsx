/** The popover that asks where a value goes that was dropped on a node with several ports. */
import type { DagNode } from '@stormglass/core';
import { useBackend } from '../../base/backend/backend.ts';
import { useCallees } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { fieldUseAt } from '../canvas/drop.ts';
import { drawLink, dropField } from '../canvas/gestures.ts';
import { type Interaction, stopInteraction } from '../canvas/interaction-store.ts';
import { type Choice, Choices } from './Choices.tsx';
import { NodePopover } from './NodePopover.tsx';
import { usePorts } from './use-ports.ts';
import styles from './Forms.module.css';

interface PortChoiceProps extends Omit<Extract<Interaction, { kind: 'choosing-port' }>, 'node'> {
  readonly node: DagNode;
}

export function PortChoice({ node, source, moved, port }: PortChoiceProps) {
  const backend = useBackend();
  const [document, callees, ports] = [useDocument(), useCallees(), usePorts(node)];
  const field = shortExpression(source.value ?? '');
  const line = (parameter: string | undefined) => () => {
    stopInteraction();
    drawLink(source, { node: node.id, parameter }, moved);
  };
  function choicesOf(parameter: string): Choice[] {
    const target = { node: node.id, parameter };
    const use = moved === undefined ? fieldUseAt(document, callees, source, target) : undefined;
    if (use === undefined) return [{ title: parameter, choose: line(parameter) }];
    const choose = () => {
      stopInteraction();
      dropField(backend, source, target);
    };
    const hints = {
      text: `Ends with ${field}`,
      member: `Also has ${field}`,
      header: 'A new header',
    };
    if (use !== 'either') return [{ title: parameter, hint: hints[use], choose }];
    return [
      {
        title: `${parameter}, as an object`,
        hint: `Has ${field}, and can take more fields`,
        choose,
      },
      { title: parameter, hint: `Is ${field} itself`, choose: line(parameter) },
    ];
  }
  const onlyAfter = {
    title: 'Only after',
    hint: `Runs after ${source.node}, and gets no value`,
    choose: line(undefined),
  };
  return (
    <NodePopover node={node.id} label={`Connect ${source.node} to ${node.id}`}>
      <h3 className={styles['heading']}>
        {port === undefined ? `Which port of ${node.id}?` : `How does ${port} get ${field}?`}
      </h3>
      <Choices
        label="Ports"
        choices={port === undefined ? [...ports.flatMap(choicesOf), onlyAfter] : choicesOf(port)}
      />
    </NodePopover>
  );
}
