/** The panel of *Count*, *Add to a set* and *Keep the largest*. */
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { KeyRow } from '../KeyRow.tsx';
import { LabelledLine, Pieces } from '../PreviewLines.tsx';
import { jsonPieces } from '../tinting.ts';
import { Hint, LabelledRow, PanelNotice, Section } from '../../panel-parts/parts.tsx';
import { FormSlot } from '../../slots/FormSlot.tsx';
import { isUnknown, readable } from '../../../base/blocks/preview.ts';
import { contributionSlotOf } from '../../../base/blocks/kinds/merge/block.ts';

const WORDS = {
  counter: {
    label: 'Amount',
    placeholder: 'A number or a field. It may be negative',
    verb: 'adds',
    gives: 'the count',
    lacks: 'what other runs are adding',
    noun: 'A counter',
  },
  set: {
    label: 'Item',
    placeholder: 'A value or a field',
    verb: 'adds',
    gives: 'the list',
    lacks: 'what other runs are adding',
    noun: 'A set',
  },
  max: {
    label: 'Number',
    placeholder: 'A number or a field',
    verb: 'offers',
    gives: 'the largest number',
    lacks: 'what other runs are offering',
    noun: 'A maximum',
  },
} as const;

export function MergePanel(props: PanelProps<'merge'>) {
  const { card, form, shown, preview, note, edit } = props;
  const { label, placeholder, verb, gives, lacks, noun } = WORDS[form.lattice];
  const [slot, value] = contributionSlotOf(form);
  const merge = preview?.operations.find((operation) => operation.kind === 'merge');
  const offered: unknown =
    form.lattice === 'set' && Array.isArray(merge?.offered) ? merge.offered[0] : merge?.offered;
  const isUnchanged =
    !isUnknown(merge?.value) && JSON.stringify(merge?.stored) === JSON.stringify(merge?.value);
  const foot = (
    <ExampleFoot
      title="It will merge"
      note={merge === undefined ? note : `into ${readable(merge.key)}`}
      form={shown}
      preview={preview}
    >
      {merge !== undefined && (
        <>
          <LabelledLine label="stored">
            {merge.stored === undefined ? (
              'nothing'
            ) : (
              <Pieces card={card.id} pieces={jsonPieces(merge.stored, undefined)} />
            )}
          </LabelledLine>
          <LabelledLine label={verb}>
            <Pieces card={card.id} pieces={jsonPieces(offered, contributionSlotOf(shown)[1])} />
          </LabelledLine>
          <hr />
          <LabelledLine label="sees">
            <b>
              <Pieces card={card.id} pieces={jsonPieces(merge.value, undefined)} />
            </b>{' '}
            <i>{isUnchanged ? 'unchanged' : 'if no other run merges'}</i>
          </LabelledLine>
        </>
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <KeyRow value={form.key} onEdit={(key, how) => edit({ ...form, key }, how)} />
      <LabelledRow label={label}>
        <FormSlot
          at={[slot]}
          label={label}
          mode="value"
          placeholder={placeholder}
          value={value}
          onEdit={(next, how) => edit({ ...form, [slot]: next }, how)}
        />
      </LabelledRow>
      {form.lattice === 'counter' && typeof offered === 'number' && !Number.isInteger(offered) && (
        <PanelNotice asks data-testid="warning-fraction">
          <b>A counter does not round fractions.</b> Adding 0.1 and 0.2 gives 0.30000000000000004.
          Count money in whole cents.
        </PanelNotice>
      )}
      {form.lattice === 'set' && Array.isArray(offered) && (
        <PanelNotice>
          This list becomes one item of the set. To add each of its items, put this block into a{' '}
          <i>For each</i>.
        </PanelNotice>
      )}
      <Section title="Gives">
        <Hint>
          {card.box === undefined
            ? `Later blocks get ${gives} as this run sees it. Below Serializable, that may lack ${lacks} at the same time. The store gets every contribution.`
            : 'Nothing inside a For each, since items may run at once. Get the key after the box.'}
        </Hint>
        <Hint>
          {noun} cannot expire. To get a new one each day, put <i>start day</i> into its key.
        </Hint>
      </Section>
    </FormBody>
  );
}
