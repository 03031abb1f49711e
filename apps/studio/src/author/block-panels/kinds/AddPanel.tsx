/** The panel of *Add to a number*. */
import { Hint, LabelledRow } from '../../panel-parts/parts.tsx';
import { useCardFields } from '../../slots/card-fields.ts';
import { FormSlot } from '../../slots/FormSlot.tsx';
import type { FormValue } from '../../../base/document/form-values.ts';
import { Pieces } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { jsonPieces, operandPieces } from '../tinting.ts';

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
