/** The panel of *Get a key*. */
import { OperationLines } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';

import { KeyRow } from '../KeyRow.tsx';

export function GetPanel(props: PanelProps<'get'>) {
  const { card, form, shown, preview, note, edit } = props;
  const foot = (
    <ExampleFoot title="It will get" note={note} form={shown} preview={preview}>
      {preview?.operations.map((operation, at) => (
        <OperationLines key={at} card={card.id} form={shown} operation={operation} />
      ))}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <KeyRow value={form.key} onEdit={(key, how) => edit({ ...form, key }, how)} />
    </FormBody>
  );
}
