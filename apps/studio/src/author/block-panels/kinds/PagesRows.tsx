/** The setting *Read all pages* in the panel of a GET. */
import { useEffect, useEffectEvent } from 'react';
import { LimitRow } from '../LimitRow.tsx';
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { Check, Hint, LabelledRow, Segments } from '../../panel-parts/parts.tsx';
import { shortText } from '../../slots/field-texts.ts';
import type { Edit } from '../../slots/FormSlot.tsx';
import type { FormOf, Pages } from '../../../base/document/forms.ts';
import { memberAt } from '../../../base/blocks/preview.ts';
import {
  membersOf,
  PAGES_DEFAULT,
  PAGES_MAX,
  proposePages,
  withFirstPage,
} from '../../../base/blocks/kinds/request/propose-pages.ts';

const WAYS = [
  { id: 'link', label: 'Next link' },
  { id: 'cursor', label: 'Cursor' },
  { id: 'number', label: 'Page number' },
] as const;

const HINTS = {
  link: 'It follows the link until there is none, and only on the same host.',
  cursor: 'It sends the cursor in the query until that is missing or empty.',
  number: 'It counts up from the number in the URL until a page is empty.',
};

interface PathRowProps {
  readonly label: string;
  readonly row: string;
  /** The meaning of an empty path. */
  readonly placeholder: string;
  readonly path: readonly string[] | undefined;
  readonly page: unknown;
  readonly onChange: (path: readonly string[]) => void;
}

function PathRow({ label, row, placeholder, path = [], page, onChange }: PathRowProps) {
  // A name may contain a dot itself, as `@odata.nextLink` does.
  const pathOf = (text: string) =>
    membersOf(page).find((member) => member.path.join('.') === text)?.path ??
    text.split('.').filter(Boolean);
  return (
    <LabelledRow label={label} row={row}>
      <LiveField
        label={label}
        isLabelHidden
        placeholder={placeholder}
        hint={
          page === undefined || path.length === 0
            ? undefined
            : `On the first page: ${shortText(memberAt(page, path))}`
        }
        value={path.join('.')}
        onChange={(text = '') => onChange(pathOf(text))}
      />
    </LabelledRow>
  );
}

interface PagesRowsProps {
  readonly form: FormOf<'request'>;
  /** The body of the first page, or `undefined` if the example does not know it. */
  readonly page: unknown;
  readonly onEdit: Edit<Partial<FormOf<'request'>>>;
}

export function PagesRows({ form: { url, pages }, page, onEdit }: PagesRowsProps) {
  const choose = (next: Pages) => onEdit({ pages: next, url: withFirstPage(url, next) });
  // If the setting was chosen before the first response came, nothing could be proposed then.
  const proposeLate = useEffectEvent(() => {
    if (pages?.items.length !== 0 || page === undefined || Array.isArray(page)) return;
    const proposed = proposePages(url, page);
    if (proposed.items.length > 0)
      choose({ ...proposed, atMost: pages.atMost, ...(pages.thenStop && { thenStop: true }) });
  });
  const isPageKnown = page !== undefined;
  useEffect(() => {
    if (isPageKnown) proposeLate();
  }, [isPageKnown]);
  const check = (
    <Check
      isOn={pages !== undefined}
      onChange={(isOn) => (isOn ? choose(proposePages(url, page)) : onEdit({ pages: undefined }))}
    >
      Read all pages
    </Check>
  );
  if (pages === undefined) return check;
  const { by, items, atMost, thenStop, ...way } = pages;
  const type = (change: Partial<Pages>) => onEdit({ pages: { ...pages, ...change } }, 'typed');
  return (
    <>
      {check}
      <Segments
        label="The way to the next page"
        choices={WAYS}
        value={by}
        onChange={(chosen) =>
          choose({
            ...proposePages(url, page, chosen),
            items,
            atMost,
            ...(thenStop && { thenStop }),
          })
        }
      />
      <PathRow
        label="Items in"
        row="pages.items"
        placeholder="the body is the list"
        path={items}
        page={page}
        onChange={(path) => type({ items: path })}
      />
      {by !== 'number' && (
        <PathRow
          label="Next from"
          row="pages.next"
          placeholder={by === 'link' ? 'the header Link' : 'a field, such as next_cursor'}
          path={way.next}
          page={page}
          onChange={(next) => type({ next })}
        />
      )}
      {by !== 'link' && (
        <LabelledRow label="Send it as" row="pages.parameter">
          <LiveField
            label="Send it as"
            isLabelHidden
            placeholder="a name in the query, such as after"
            value={way.parameter}
            onChange={(text = '') => type({ parameter: text.replaceAll(/^[?&]|=$/gu, '') })}
          />
        </LabelledRow>
      )}
      <LimitRow
        plural="pages"
        limit={{ atMost, ...(thenStop && { thenStop }) }}
        byDefault={PAGES_DEFAULT}
        max={PAGES_MAX}
        onEdit={(limit, how) => onEdit({ pages: { by, items, ...way, ...limit } }, how)}
      />
      <Hint>{HINTS[by]} A list that changes meanwhile can repeat or miss items.</Hint>
    </>
  );
}
