/** The parts that the panels of all blocks share: the fields, the warnings and the last rows. */
import type { ReactNode } from 'react';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import type { CardPreview } from '../../base/blocks/preview.ts';
import { FailsRow, MoreRow } from '../panel/CommonRows.tsx';
import { PanelBody, PanelNotice } from '../panel-parts/parts.tsx';
import { FieldColumn } from '../slots/FieldColumn.tsx';
import type { Edit } from '../slots/FormSlot.tsx';
import { warningsOf } from './form-warnings.ts';
import styles from './BlockPanels.module.css';

type Of<Block extends FormBlock> = Extract<Form, { readonly block: Block }>;

export interface PanelProps<Block extends FormBlock> {
  readonly card: Card;
  readonly form: Of<Block>;
  /** The form of the preview. During a drag it has the field in it already. */
  readonly shown: Of<Block>;
  readonly preview: CardPreview | undefined;
  /** Such as `for order 1042`. */
  readonly note: string | undefined;
  readonly edit: Edit<Form>;
}

interface FormBodyProps {
  readonly card: Card;
  readonly form: Form;
  readonly foot: ReactNode;
  /** Goes under *More*. */
  readonly more?: ReactNode;
  /** In place of *If it fails* and *More*. */
  readonly last?: ReactNode;
  readonly children: ReactNode;
}

export const FormBody = ({ card, form, foot, more, last, children }: FormBodyProps) => (
  <PanelBody fields={<FieldColumn card={card.id} />} foot={foot}>
    <div className={styles['form']}>
      {children}
      {warningsOf(form).map(({ subject, text }) => (
        <PanelNotice key={text} asks>
          {subject !== undefined && <code>{subject} </code>}
          {text}
        </PanelNotice>
      ))}
    </div>
    {last ?? (
      <>
        <FailsRow card={card} />
        <MoreRow card={card}>{more}</MoreRow>
      </>
    )}
  </PanelBody>
);
