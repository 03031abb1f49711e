/** The look of a card while a link is drawn: whether it would fit, its number, and what a drop will do. */
import { Handle, Position } from '@xyflow/react';
import { useStore } from 'zustand';
import type { LinkTarget } from '../../../base/document/lines.ts';
import { withCode } from '../../paths/Words.tsx';
import { type Interaction, useInteraction } from '../interaction-store.ts';
import { linkStore } from '../interactions/dragged-link.ts';
import { checkLink } from '../links.ts';
import { getScene } from '../scene-store.ts';
import styles from './Card.module.css';

const pickIndexOf = (interaction: Interaction, { node, parameter }: LinkTarget): number =>
  interaction.kind === 'picking-target'
    ? interaction.targets.findIndex(
        (target) => target.node === node && target.parameter === parameter,
      )
    : -1;

export function useLinkFit(target: LinkTarget): 'fits' | 'refused' | undefined {
  const interaction = useInteraction((state) => state.interaction);
  if (interaction.kind === 'picking-target')
    return pickIndexOf(interaction, target) === -1 ? 'refused' : 'fits';
  if (interaction.kind !== 'dragging-link' || interaction.from.kind !== 'result') return undefined;
  return checkLink(getScene().input.sketch, { source: interaction.from, target })
    ? 'refused'
    : 'fits';
}

export const useIsTargeted = ({ node, parameter }: LinkTarget): boolean =>
  useStore(
    linkStore,
    ({ hint }) => hint?.target.node === node && hint.target.parameter === parameter,
  );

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

/** The hint of a drop, and the two handles without which React Flow draws no edge. */
export function LinkEnds({ node }: { readonly node: string }) {
  const hint = useStore(linkStore, (link) =>
    link.hint?.node === node ? link.hint.text : undefined,
  );
  return (
    <>
      <Handle
        type="target"
        position={Position.Top}
        isConnectable={false}
        className={styles['hidden']}
      />
      <Handle
        type="source"
        position={Position.Top}
        isConnectable={false}
        className={styles['hidden']}
      />
      {hint !== undefined && (
        <p className={styles['hint']} data-testid="link-hint">
          {withCode(hint)}
        </p>
      )}
    </>
  );
}
