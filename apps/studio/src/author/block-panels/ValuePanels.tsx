/** The panels of *Get*, *Put*, *Add*, *Make a value* and *If*. */
import { useSketch } from '../drawing/use-drawing.ts';
import { firstFormOf } from '../edits/first-forms.ts';
import { usePreview } from '../example/example-store.ts';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Hint, LabelledRow } from '../panel-parts/parts.tsx';
import { useCardFields } from '../slots/card-fields.ts';
import { FormSlot } from '../slots/FormSlot.tsx';
import type { FormValue } from '../../base/document/form-values.ts';
import { ConditionRows } from './ConditionRows.tsx';
import { OperationLines, Pieces, TestedLines } from './PreviewLines.tsx';
import { ExampleFoot } from './ExampleFoot.tsx';
import { FormBody, type PanelProps } from './FormBody.tsx';
import { ValueRows } from './MessageRows.tsx';
import { jsonPieces, operandPieces } from './tinting.ts';

const KEY_EXAMPLE = 'Such as order:{id}';

export function KeyPanel(props: PanelProps<'get' | 'put'>) {
  const { card, form, shown, preview, note, edit } = props;
  const first = firstFormOf(useSketch(), usePreview(), card.id);
  const foot = (
    <ExampleFoot title={`It will ${form.block}`} note={note} form={shown} preview={preview}>
      {preview?.operations.map((operation, at) => (
        <OperationLines key={at} card={card.id} form={shown} operation={operation} />
      ))}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <LabelledRow label="Key">
        <FormSlot
          at={['key']}
          label="Key"
          mode="text"
          placeholder={KEY_EXAMPLE}
          value={form.key}
          onEdit={(key, how) => edit({ ...form, key }, how)}
        />
      </LabelledRow>
      {form.block === 'put' && (
        <ValueRows
          title="Value"
          slot="value"
          value={form.value}
          proposed={first?.block === 'put' ? first.value : undefined}
          onEdit={(value, how) => edit({ ...form, value }, how)}
        />
      )}
    </FormBody>
  );
}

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

function verdictOf(result: unknown): string {
  const ok =
    typeof result === 'object' && result !== null && 'ok' in result ? result.ok : undefined;
  if (typeof ok !== 'boolean') return 'It will test';
  return ok ? 'It says Yes' : 'It says No';
}

export function IfPanel(props: PanelProps<'if'>) {
  const { card, form, shown, preview, note, edit } = props;
  const foot = (
    <ExampleFoot title={verdictOf(preview?.result)} note={note} form={shown} preview={preview}>
      <TestedLines
        card={card.id}
        conditions={shown.conditions}
        tested={preview?.conditions ?? []}
      />
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <ConditionRows
        title="Conditions"
        needsOne
        tested={preview?.conditions}
        value={form}
        onEdit={(next, how) => edit({ ...form, ...next }, how)}
      />
      {form.conditions.some(({ test }) => test.endsWith('empty')) && (
        <Hint>
          A missing value is empty, and so are <code>null</code>, <code>{'""'}</code>,{' '}
          <code>[]</code> and <code>{'{}'}</code>.
        </Hint>
      )}
      {card.box !== undefined && <Hint>With No, the item ends here.</Hint>}
    </FormBody>
  );
}
