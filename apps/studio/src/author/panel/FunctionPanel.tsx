/** The body of the panel of a card with ports: a function or a sub-DAG. */
import type { Card } from '../../base/blocks/drawing.ts';
import { lookOf } from '../../base/blocks/sentence.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import { FieldColumn } from '../slots/FieldColumn.tsx';
import { shortText } from '../slots/field-texts.ts';
import { FailsRow, MoreRow } from './CommonRows.tsx';
import { Outcomes } from './Outcomes.tsx';
import { Hint, LabelledRow, PanelBody, Section } from '../panel-parts/parts.tsx';
import { Ports } from './Ports.tsx';
import styles from './Panel.module.css';

/** The studio does not run a function while its card is edited, so a known result may be of other inputs. */
const ORIGINS = {
  mock: 'Mocked: ',
  pasted: '',
  tried: 'In the last try: ',
  run: 'In the last run: ',
};

function Result({ card }: { readonly card: Card }) {
  const { icon: Icon, tone } = lookOf(card.node, useSketch().program);
  const played = usePreview().cards.get(card.id);
  return (
    <LabelledRow label="result" isName>
      <div className={styles['shown']} data-testid="gives-result">
        <span className={styles['chip']} data-kind={tone}>
          <Icon size={12} aria-hidden />
          {card.id}
        </span>{' '}
        <span className={styles['result']}>
          {played?.origin !== undefined && ORIGINS[played.origin]}
          <code>{played === undefined ? '?' : shortText(played.result)}</code>
        </span>
      </div>
    </LabelledRow>
  );
}

export function FunctionPanel({ card }: { readonly card: Card }) {
  const { id, node, box } = card;
  const { hasBlocks } = useSketch().drawing;
  return (
    <PanelBody fields={hasBlocks ? <FieldColumn card={id} /> : undefined}>
      {node.dag !== undefined && (
        <Hint>
          It runs the DAG <b>{node.dag}</b> in the same session and commit, and has its open ports.
        </Hint>
      )}
      <Ports card={card} />
      {box === undefined ? (
        <Outcomes node={id} title="Gives">
          <Result card={card} />
        </Outcomes>
      ) : (
        <Section title="Gives">
          <Result card={card} />
        </Section>
      )}
      <FailsRow card={card} />
      <MoreRow card={card} />
    </PanelBody>
  );
}
