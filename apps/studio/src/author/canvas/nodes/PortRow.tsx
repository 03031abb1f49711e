/**
 * An input port: its dot, its name, and while a link is drawn whether it would fit.
 */
import type { DagEdge } from '@stormglass/core';
import { Handle, Position } from '@xyflow/react';
import { memo, type MouseEvent } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { edgeKey } from '../../../base/document/document.ts';
import { refusalAtPort } from '../connection-rule.ts';
import { AFTER_PORT } from '../flow-model.ts';
import {
  interact,
  type Interaction,
  type LinkTarget,
  useInteraction,
} from '../interaction-store.ts';
import { linkEdge } from '../link-edge.ts';
import { documentForLink, grabEdgeEnd } from '../interactions/moved-link.ts';
import { fixedTag, type PortModel } from '../node-face.ts';
import { portMiddle, TITLE_ROW } from '../../../base/graph/node-geometry.ts';
import styles from './FunctionNode.module.css';

type Fit = 'fits' | 'refused' | undefined;

function fitOf(backend: Backend, interaction: Interaction, target: LinkTarget): Fit {
  if (interaction.kind === 'dragging-link' && interaction.from.kind === 'result') {
    const edge = linkEdge(interaction.from, target);
    return refusalAtPort(documentForLink(), getCallees(backend), edge) === undefined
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

function useLinkFit(target: LinkTarget): Fit {
  const backend = useBackend();
  return useInteraction(({ interaction }) => fitOf(backend, interaction, target));
}

/** The number to type for a target while one is picked by keyboard. */
function PickNumber(target: LinkTarget) {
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

/** The end of the edges that a node comes after. */
export function TitlePort({
  node,
  after,
}: {
  readonly node: string;
  readonly after: readonly DagEdge[];
}) {
  const fit = useLinkFit({ node, parameter: undefined });
  const isDragging = useInteraction(({ interaction }) => interaction.kind === 'dragging-link');
  const last = after.at(-1);
  return (
    <>
      <Handle
        type="target"
        id={AFTER_PORT}
        position={Position.Left}
        className={`${styles['handle'] ?? ''} ${styles['titleHandle'] ?? ''}`}
        style={{ top: portMiddle(TITLE_ROW) }}
        title="Comes after"
        onMouseDownCapture={(event) => grabEdgeEnd(event, last && edgeKey(last))}
        data-bound={last !== undefined}
        data-fit={fit}
        data-testid={`after-${node}`}
      />
      {fit === 'fits' && isDragging && (
        <span className={styles['after']}>comes after, without data</span>
      )}
      {fit === 'fits' && <PickNumber node={node} parameter={undefined} />}
    </>
  );
}

/** The characters of a name that fit beside the word "optional". The first row also has the result. */
const roomBesideOptional = (row: number): number => (row === 0 ? 8 : 14);

interface PortRowProps {
  readonly node: string;
  readonly port: PortModel;
  readonly row: number;
}

function PortRowView({ node, port, row }: PortRowProps) {
  const { name, fixed } = port;
  const fit = useLinkFit({ node, parameter: name });
  function edit(event: MouseEvent) {
    if (event.shiftKey) return;
    event.preventDefault();
    interact({ kind: 'editing-port', node, parameter: name });
  }
  const isOptional = !port.isRequired && fixed === undefined && !port.isEach;
  return (
    <div className={styles['port']} data-fit={fit} data-gone={port.isGone} onContextMenu={edit}>
      <Handle
        type="target"
        id={port.name}
        position={Position.Left}
        className={styles['handle']}
        style={{ top: portMiddle(row) }}
        onMouseDownCapture={(event) => grabEdgeEnd(event, port.edge)}
        data-bound={port.edge !== undefined}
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
        <span className={styles['portName']} title={port.isRequired ? name : `${name}, optional`}>
          {name}
        </span>
        {port.isEach && <span className={styles['each']}>each</span>}
        {fixed !== undefined && (
          <span className={styles['fixed']} title={fixed}>
            {fixedTag(port)}
          </span>
        )}
        {isOptional && name.length <= roomBesideOptional(row) && (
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
