/**
 * An input port: its dot, its name, and while a link is drawn whether it would fit.
 */
import { Handle, Position } from '@xyflow/react';
import { memo, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import type { LinkTarget } from '../../../base/document/lines.ts';
import { refusalOfDrop } from '../drop.ts';
import { interact, type Interaction, useInteraction } from '../interaction-store.ts';
import { documentForLink, dropHintStore, grabEdgeEnd } from '../interactions/dragged-link.ts';
import type { PortModel } from '../node-face.ts';
import { portMiddle } from '../../../base/graph/node-geometry.ts';
import styles from './FunctionNode.module.css';

type Fit = 'fits' | 'refused' | undefined;

function fitOf(backend: Backend, interaction: Interaction, target: LinkTarget): Fit {
  if (interaction.kind === 'dragging-link' && interaction.from.kind === 'result') {
    const drop = { source: interaction.from, targets: [target] } as const;
    return refusalOfDrop(documentForLink(), getCallees(backend), drop) === undefined
      ? 'fits'
      : 'refused';
  }
  if (interaction.kind !== 'picking-target') return undefined;
  return pickIndexOf(interaction, target) === -1 ? 'refused' : 'fits';
}

const pickIndexOf = (interaction: Interaction, { node, parameter }: LinkTarget): number =>
  interaction.kind === 'picking-target'
    ? interaction.targets.findIndex((one) => one.node === node && one.parameter === parameter)
    : -1;

/** Whether the dragged link would end here. */
export const useIsAimedAt = ({ node, parameter }: LinkTarget): boolean =>
  useStore(
    dropHintStore,
    (hint) => hint?.target?.node === node && hint.target.parameter === parameter,
  );

export function useLinkFit(target: LinkTarget): Fit {
  const backend = useBackend();
  return useInteraction(({ interaction }) => fitOf(backend, interaction, target));
}

/** The number to type for a target while one is picked by keyboard. */
export function PickNumber(target: LinkTarget) {
  const index = useInteraction(({ interaction }) => pickIndexOf(interaction, target));
  const isActive = useInteraction(
    ({ interaction }) => interaction.kind === 'picking-target' && interaction.active === index,
  );
  return index === -1 ? null : (
    <span className={styles['pick']} data-active={isActive}>
      {index + 1}
    </span>
  );
}

/** The characters of a name that fit beside the word "optional". */
const roomBesideOptional = (hasOutput: boolean): number => (hasOutput ? 8 : 14);

interface PortRowProps {
  readonly node: string;
  readonly port: PortModel;
  readonly row: number;
  readonly hasOutput: boolean;
  /** A link reaches it only at its dot. Unused, it shows only while it could be wanted. */
  readonly isAside: boolean;
}

function PortRowView({ node, port, row, hasOutput, isAside }: PortRowProps) {
  const { name, tag } = port;
  const fit = useLinkFit({ node, parameter: name });
  const isAimedAt = useIsAimedAt({ node, parameter: name });
  const isReplaced = useStore(dropHintStore, (hint) => isAimedAt && hint?.isLine === true);
  const isOutcomeDragged = useInteraction(
    ({ interaction }) =>
      interaction.kind === 'dragging-link' &&
      interaction.from.kind === 'result' &&
      interaction.from.when !== undefined,
  );
  function edit(event: MouseEvent) {
    if (event.shiftKey) return;
    event.preventDefault();
    interact({ kind: 'editing-port', node, parameter: name });
  }
  const isOptional = port.isOptional && tag === undefined && !port.isEach;
  return (
    <div
      className={styles['port']}
      data-quiet={(isAside && (port.edge ?? tag) === undefined) || undefined}
      data-aimed={isAimedAt || undefined}
      data-replaced={isReplaced || undefined}
      data-fit={fit}
      data-gone={port.isGone}
      onContextMenu={edit}
    >
      <Handle
        type="target"
        id={port.name}
        position={Position.Left}
        className={styles['handle']}
        style={{ top: portMiddle(row) }}
        onMouseDownCapture={(event) => grabEdgeEnd(event, port.edge)}
        data-port={name}
        data-bound={port.edge !== undefined}
        data-exact={isOutcomeDragged || undefined}
        data-fit={fit}
        data-gone={port.isGone}
        data-testid={`port-${node}-${port.name}`}
      />
      <button
        type="button"
        tabIndex={-1}
        className={styles['portButton']}
        data-testid={`port-name-${node}-${name}`}
        onClick={edit}
      >
        <span className={styles['portName']} title={port.isOptional ? `${name}, optional` : name}>
          {name}
        </span>
        {port.isEach && <span className={styles['each']}>each</span>}
        {tag !== undefined && (
          <span className={styles['fixed']} title={tag.title} data-testid={`tag-${node}-${name}`}>
            {tag.parts.map(({ text, kind }, at) => (
              <span key={at} data-kind={kind}>
                {text}
              </span>
            ))}
          </span>
        )}
        {isOptional && name.length <= roomBesideOptional(hasOutput) && (
          <span className={styles['optional']} title="Has a default">
            optional
          </span>
        )}
      </button>
      {fit === 'fits' && <PickNumber node={node} parameter={name} />}
    </div>
  );
}

export const PortRow = memo(PortRowView);
