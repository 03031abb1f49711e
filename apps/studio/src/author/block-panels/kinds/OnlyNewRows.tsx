/** The setting *Only new items* in the panel of *For each*. */
import { Link } from 'wouter';
import { LimitRow } from '../LimitRow.tsx';
import type { PanelProps } from '../FormBody.tsx';
import { Check, Hint, LabelledRow, PanelNotice } from '../../panel-parts/parts.tsx';
import { FormSlot } from '../../slots/FormSlot.tsx';
import { keysAddress } from '../../../base/address/addresses.ts';
import { isFieldChip } from '../../../base/document/form-values.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { hasUnknown } from '../../../base/blocks/preview.ts';
import {
  NEW_ITEMS_DEFAULT,
  NEW_ITEMS_MAX,
  withOnlyNew,
  withoutOnlyNew,
} from '../../../base/blocks/kinds/each/only-new.ts';
import { idAt } from '../../../base/blocks/kinds/each/run.ts';

export function OnlyNewRows({ card, form, preview, edit }: PanelProps<'each'>) {
  const { onlyNew, by, keyBy } = form;
  const holdsCode = card.row.some((inner) => inner.form === undefined);
  const ids =
    keyBy === undefined || onlyNew !== undefined
      ? []
      : (preview?.items ?? [])
          .filter(({ item, stays }) => stays === true && !hasUnknown(item))
          .map(({ item }) => idAt(item, keyBy));
  const repeated = ids.find((id, at) => id !== '' && ids.indexOf(id) < at);
  const unnamed = ids.filter((id) => id === '').length;
  const switchOn = () => edit(withOnlyNew(form));
  return (
    <>
      <Check
        isOn={onlyNew !== undefined}
        isDisabled={holdsCode && onlyNew === undefined}
        onChange={(isOn) => (isOn ? switchOn() : edit(withoutOnlyNew(form)))}
      >
        Only new items{holdsCode && ' (needs a box of blocks)'}
      </Check>
      {repeated !== undefined && (
        <PanelNotice
          actions={
            <Button size="small" onPress={switchOn}>
              Only new items
            </Button>
          }
        >
          The id <code>{repeated}</code> is in the list more than once. Each of those items runs.
        </PanelNotice>
      )}
      {unnamed > 0 && (
        <PanelNotice data-testid="unnamed-items">
          {unnamed === ids.length ? 'No item has an' : `${unnamed} of ${ids.length} items have no`}{' '}
          id in <code>{keyBy}</code>. Such items are told apart by their order. Check the field
          under <b>More</b>.
        </PanelNotice>
      )}
      {onlyNew !== undefined && (
        <>
          <LabelledRow label="By">
            <FormSlot
              at={['by']}
              label="By"
              mode="text"
              placeholder="The fields that identify an item"
              takes={isFieldChip}
              value={by ?? ''}
              onEdit={(next, how) => edit({ ...form, by: next }, how)}
            />
          </LabelledRow>
          <Hint>
            Each id is kept in a key under{' '}
            <Link href={keysAddress(onlyNew.prefix)}>{onlyNew.prefix}</Link>. An item that fails
            stays new, and its requests that took effect are not sent again.
          </Hint>
          <LimitRow
            plural="new items"
            limit={onlyNew}
            byDefault={NEW_ITEMS_DEFAULT}
            max={NEW_ITEMS_MAX}
            onEdit={(limit, how) =>
              edit({ ...form, onlyNew: { ...limit, prefix: onlyNew.prefix } }, how)
            }
          />
        </>
      )}
    </>
  );
}
