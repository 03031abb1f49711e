/** The setting *Only new items* in the panel of *For each*. */
import { Link } from 'wouter';
import { LimitRow } from '../../../../author/block-panels/LimitRow.tsx';
import type { PanelProps } from '../../../../author/block-panels/FormBody.tsx';
import { Check, Hint, LabelledRow, PanelNotice } from '../../../../author/panel-parts/parts.tsx';
import { FormSlot } from '../../../../author/slots/FormSlot.tsx';
import { keysAddress } from '../../../address/addresses.ts';
import { documentStore } from '../../../document/document-store.ts';
import { isFieldChip } from '../../../document/form-values.ts';
import { Button } from '../../../ui/Button.tsx';
import { memberAt } from '../../preview.ts';
import { earlierPrefixOf, NEW_ITEMS_DEFAULT, NEW_ITEMS_MAX, withOnlyNew } from './only-new.ts';

export function OnlyNewRows({ card, form, preview, edit }: PanelProps<'each'>) {
  const { onlyNew, by, ...plain } = form;
  const holdsCode = card.row.some((inner) => inner.form === undefined);
  const path = form.keyBy?.split('.').filter(Boolean);
  const ids = (preview?.items ?? []).flatMap(({ item, stays }) => {
    const id = path && stays === true ? memberAt(item, path) : undefined;
    return typeof id === 'string' || typeof id === 'number' ? String(id) : [];
  });
  const repeated = onlyNew === undefined ? ids.find((id, at) => ids.indexOf(id) < at) : undefined;
  function switchOn() {
    const { history, saved } = documentStore.getState();
    edit(withOnlyNew(form, earlierPrefixOf(card.entry, history, saved?.document)));
  }
  return (
    <>
      <Check
        isOn={onlyNew !== undefined}
        isDisabled={holdsCode && onlyNew === undefined}
        onChange={(isOn) => (isOn ? switchOn() : edit(plain))}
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
            stays new.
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
