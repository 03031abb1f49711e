/** The panel of *Add to a number*. */
import { Hint, LabelledRow } from '../../../../author/panel-parts/parts.tsx';
import { useCardFields } from '../../../../author/slots/card-fields.ts';
import { FormSlot } from '../../../../author/slots/FormSlot.tsx';
import type { FormValue } from '../../../document/form-values.ts';
import { Pieces } from '../../../../author/block-panels/PreviewLines.tsx';
import { ExampleFoot } from '../../../../author/block-panels/ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../../../../author/block-panels/FormBody.tsx';
import { jsonPieces, operandPieces } from '../../../../author/block-panels/tinting.ts';

export function AddPanel(props: PanelProps<'add'>) {
  const { card, form, shown, preview, note, edit } = props;
  const { about } = useCardFields(card.id);
  const show = (value: FormValue) => (
    <Pieces card={card.id} pieces={operandPieces(value, (chip) => about(chip).value)} />
  );
  const foot = (
    <ExampleFoot title="It will give" note={note} form={shown} preview={preview}>
      {preview !== undefined && preview.error === undefined && (
        <>
          {show(shown.number)} + {show(shown.amount)} ={' '}
          <b>
            <Pieces card={card.id} pieces={jsonPieces(preview.result, undefined)} />
          </b>
        </>
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <LabelledRow label="Number">
        <FormSlot
          at={['number']}
          label="Number"
          mode="value"
          placeholder="A number or a field"
          value={form.number}
          onEdit={(number, how) => edit({ ...form, number }, how)}
        />
      </LabelledRow>
      <LabelledRow label="Amount">
        <FormSlot
          at={['amount']}
          label="Amount"
          mode="value"
          placeholder="A number or a field"
          value={form.amount}
          onEdit={(amount, how) => edit({ ...form, amount }, how)}
        />
      </LabelledRow>
      <Hint>
        A negative amount subtracts. A new key counts as 0, and gets the sum only if a <i>Put</i>{' '}
        follows.
      </Hint>
    </FormBody>
  );
}
