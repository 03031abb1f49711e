/**
 * The hint while connecting by keyboard: source, current target, and the keys to use.
 */
import { Panel } from '@xyflow/react';
import { getDocument } from '../../../base/document/document-store.ts';
import { outputLabel } from '../../../base/document/outputs.ts';
import { useInteraction } from '../interaction-store.ts';
import styles from './PickTargetHint.module.css';

export function PickTargetHint() {
  const interaction = useInteraction((state) => state.interaction);
  if (interaction.kind !== 'picking-target') return null;
  const { from, offers } = interaction;
  const output = outputLabel(getDocument(), from, interaction.output);
  const target = interaction.targets[interaction.active];
  return (
    <Panel position="bottom-center" className={styles['hint'] ?? ''} data-testid="picking-target">
      <span>
        {offers === 'back' ? 'Repeating up to' : 'Connecting from'} <strong>{from}</strong>
        {output !== 'result' && (
          <>
            , <code>{output}</code>,
          </>
        )}
        {target?.parameter !== undefined && (
          <>
            {offers === 'back' ? ' from' : ' to'} <code>{target.parameter}</code> of{' '}
            <strong>{target.node}</strong>
          </>
        )}
        {offers === 'after' && (
          <>
            {' '}
            to <strong>{target?.node}</strong>, which comes after it
          </>
        )}
      </span>
      <span className={styles['keys']}>
        arrows, digits or a click choose · <kbd>Enter</kbd> connects · <kbd>Esc</kbd> leaves
      </span>
      <span className={styles['keys']}>
        <kbd>0</kbd> {offers === 'after' ? 'to a parameter' : 'only says when, without a value'} ·{' '}
        <kbd>R</kbd> {offers === 'back' ? 'to a parameter' : 'back, to repeat'}
      </span>
    </Panel>
  );
}
