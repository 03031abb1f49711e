/** The panel of *Put a key*. */
import { useSketch } from '../../../../author/drawing/use-drawing.ts';
import { firstFormOf } from '../../../../author/edits/first-forms.ts';
import { usePreview } from '../../../../author/example/example-store.ts';
import { OperationLines } from '../../../../author/block-panels/PreviewLines.tsx';
import { ExampleFoot } from '../../../../author/block-panels/ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../../../../author/block-panels/FormBody.tsx';
import { ValueRows } from '../../../../author/block-panels/MessageRows.tsx';

import { KeyRow } from '../../../../author/block-panels/KeyRow.tsx';

export function PutPanel(props: PanelProps<'put'>) {
  const { card, form, shown, preview, note, edit } = props;
  const first = firstFormOf(useSketch(), usePreview(), card.id);
  const foot = (
    <ExampleFoot title="It will put" note={note} form={shown} preview={preview}>
      {preview?.operations.map((operation, at) => (
        <OperationLines key={at} card={card.id} form={shown} operation={operation} />
      ))}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <KeyRow value={form.key} onEdit={(key, how) => edit({ ...form, key }, how)} />
      <ValueRows
        title="Value"
        slot="value"
        value={form.value}
        proposed={first?.block === 'put' ? first.value : undefined}
        onEdit={(value, how) => edit({ ...form, value }, how)}
      />
    </FormBody>
  );
}
