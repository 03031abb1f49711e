/** The panel of *If*. */
import { Hint } from '../../panel-parts/parts.tsx';
import { ConditionRows } from '../ConditionRows.tsx';
import { TestedLines } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';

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
