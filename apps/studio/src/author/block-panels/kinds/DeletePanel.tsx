/** The panel of *Delete a key*. */
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { KeyRow } from '../KeyRow.tsx';
import { OperationLines } from '../PreviewLines.tsx';
import { Hint } from '../../panel-parts/parts.tsx';

export function DeletePanel(props: PanelProps<'delete'>) {
  const { card, form, shown, preview, edit } = props;
  const foot = (
    <ExampleFoot title="It will delete" note="when the run commits" form={shown} preview={preview}>
      {preview?.operations.map((operation, at) => (
        <OperationLines key={at} card={card.id} form={shown} operation={operation} />
      ))}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <KeyRow value={form.key} onEdit={(key, how) => edit({ ...form, key }, how)} />
      <Hint>It removes a key of any kind, even a counter or a set. The key need not exist.</Hint>
    </FormBody>
  );
}
