/**
 * An input port: its dot, its name, and while a link is drawn whether it would fit.
 */
import { Handle, Position } from '@xyflow/react';
import { memo } from 'react';
import { type Backend, useBackend } from '../../backend/backend.ts';
import { functionStoreOf } from '../../document/function-store.ts';
import { refusalOf } from '../connection-rule.ts';
import type { PortModel } from '../flow-model.ts';
import { type Interaction, useInteraction } from '../interaction-store.ts';
import { portMiddle } from '../node-geometry.ts';
import { documentForLink, grabEdgeEnd } from '../interactions/moved-link.ts';
import { edgeKey } from '../../document/document.ts';
import styles from './FunctionNode.module.css';

type Fit = 'fits' | 'refused' | undefined;

function fitOf(backend: Backend, interaction: Interaction, node: string, parameter: string): Fit {
  if (interaction.kind === 'dragging-link' && interaction.from.kind === 'result') {
    const edge = { from: interaction.from.node, to: node, parameter };
    const { functions } = functionStoreOf(backend).getState();
    return refusalOf(documentForLink(), functions, edge) === undefined ? 'fits' : 'refused';
  }
  if (interaction.kind === 'picking-target') {
    const isTarget = interaction.targets.some(
      (target) => target.node === node && target.parameter === parameter,
    );
    return isTarget ? 'fits' : 'refused';
  }
  return undefined;
}

/**
 * The number to type for this port while a target is picked by keyboard, and whether it is the marked one.
 */
function pickOf(interaction: Interaction, node: string, parameter: string): string | undefined {
  if (interaction.kind !== 'picking-target') return undefined;
  const index = interaction.targets.findIndex(
    (target) => target.node === node && target.parameter === parameter,
  );
  if (index === -1) return undefined;
  return index === interaction.active ? `active ${index + 1}` : `other ${index + 1}`;
}

/** The characters of a name that fit beside the word "optional". The first row also has the result. */
const roomBesideOptional = (row: number): number => (row === 0 ? 8 : 14);

interface PortRowProps {
  readonly node: string;
  readonly port: PortModel;
  readonly row: number;
}

function PortRowView({ node, port, row }: PortRowProps) {
  const backend = useBackend();
  const fit = useInteraction(({ interaction }) => fitOf(backend, interaction, node, port.name));
  const pick = useInteraction(({ interaction }) => pickOf(interaction, node, port.name));
  const [pickState, pickNumber] = pick?.split(' ') ?? [];
  return (
    <div className={styles['port']} data-fit={fit} data-gone={port.isGone} data-pick={pickState}>
      <Handle
        type="target"
        id={port.name}
        position={Position.Left}
        className={styles['handle']}
        style={{ top: portMiddle(row) }}
        onMouseDownCapture={(event) =>
          grabEdgeEnd(event, edgeKey({ to: node, parameter: port.name }))
        }
        data-bound={port.from !== undefined}
        data-fit={fit}
        data-gone={port.isGone}
        data-testid={`port-${node}-${port.name}`}
      />
      <span
        className={styles['portName']}
        title={port.isRequired ? port.name : `${port.name}, optional`}
      >
        {port.name}
      </span>
      {port.isRequired || port.name.length > roomBesideOptional(row) ? null : (
        <span className={styles['optional']} title="Has a default">
          optional
        </span>
      )}
      {pickNumber === undefined ? null : <span className={styles['pick']}>{pickNumber}</span>}
    </div>
  );
}

export const PortRow = memo(PortRowView);
