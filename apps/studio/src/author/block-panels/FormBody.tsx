/** The parts that the panels of all blocks share: the fields, the warnings and the last rows. */
import type { ReactNode } from 'react';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import type { CardPreview } from '../../base/blocks/preview.ts';
import { FailsRow, MoreRow } from '../panel/CommonRows.tsx';
import { PanelBody } from '../panel-parts/parts.tsx';
import { FieldColumn } from '../slots/FieldColumn.tsx';
import type { Edit } from '../slots/FormSlot.tsx';
import type { FormOfKind } from '../../base/blocks/kinds/block.ts';
import { CardWarnings } from './CardWarnings.tsx';
import styles from './BlockPanels.module.css';

export interface PanelProps<Block extends FormBlock> {
  readonly card: Card;
  readonly form: FormOfKind<Block>;
  /** The form of the preview. During a drag it has the field in it already. */
  readonly shown: FormOfKind<Block>;
  readonly preview: CardPreview | undefined;
  /** Such as `for order 1042`. */
  readonly note: string | undefined;
  readonly edit: Edit<Form>;
}

interface FormBodyProps {
  readonly card: Card;
  readonly foot: ReactNode;
  /** Goes under *More*. */
  readonly more?: ReactNode;
  /** In place of *If it fails* and *More*. */
  readonly last?: ReactNode;
  readonly children: ReactNode;
}

export const FormBody = ({ card, foot, more, last, children }: FormBodyProps) => (
  <PanelBody fields={<FieldColumn card={card.id} />} foot={foot}>
    <div className={styles['form']}>
      {children}
      <CardWarnings card={card.id} />
    </div>
    {last ?? (
      <>
        <FailsRow card={card} />
        <MoreRow card={card}>{more}</MoreRow>
      </>
    )}
  </PanelBody>
);
