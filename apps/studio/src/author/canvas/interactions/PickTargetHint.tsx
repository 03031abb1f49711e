/**
 * The hint while connecting by keyboard: source, current target, and the keys to use.
 */
import { Panel } from '@xyflow/react';
import { useSketch } from '../../drawing/use-drawing.ts';
import { labelOf, nameOf } from '../links.ts';
import { useInteraction } from '../interaction-store.ts';
import styles from './PickTargetHint.module.css';

export function PickTargetHint() {
  const interaction = useInteraction((state) => state.interaction);
  const sketch = useSketch();
  if (interaction.kind !== 'picking-target') return null;
  const { from, offers } = interaction;
  const output = labelOf(sketch, { ...interaction.output, node: from });
  const target = interaction.targets[interaction.active];
  return (
    <Panel position="bottom-center" className={styles['hint'] ?? ''} data-testid="picking-target">
      <span>
        {offers === 'back' ? 'Repeating up to' : 'Connecting from'} <strong>{nameOf(from)}</strong>
        {output !== '' && (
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
        {target?.parameter === undefined && (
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
        <kbd>0</kbd> {offers === 'after' ? 'to a port' : 'only after, without a value'} ·{' '}
        <kbd>R</kbd> {offers === 'back' ? 'to a port' : 'back, to repeat'}
      </span>
    </Panel>
  );
}
