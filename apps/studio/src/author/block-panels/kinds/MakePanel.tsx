/** The panel of *Make a value*. */
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { LabelledRow } from '../../panel-parts/parts.tsx';
import { Pieces } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { ValueRows } from '../MessageRows.tsx';
import { jsonPieces } from '../tinting.ts';

export function MakePanel(props: PanelProps<'make'>) {
  const { card, form, shown, preview, note, edit } = props;
  const foot = (
    <ExampleFoot title="It will make" note={note} form={shown} preview={preview}>
      {preview !== undefined && preview.error === undefined && (
        <Pieces card={card.id} pieces={jsonPieces(preview.result, shown.value)} />
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <LabelledRow label="Name" row="name">
        <LiveField
          label="Name of the value"
          isLabelHidden
          placeholder="Such as summary"
          value={form.name}
          onChange={(name = '') => edit({ ...form, name }, 'typed')}
        />
      </LabelledRow>
      <ValueRows
        title="Value"
        slot="value"
        value={form.value}
        onEdit={(value, how) => edit({ ...form, value }, how)}
      />
    </FormBody>
  );
}
