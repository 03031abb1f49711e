/** The setting *Read all pages* in the panel of a request. */
import { useEffect, useEffectEvent } from 'react';
import { LimitRow } from '../LimitRow.tsx';
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { Check, Hint, LabelledRow, Segments } from '../../panel-parts/parts.tsx';
import { shortText } from '../../slots/field-texts.ts';
import type { Edit } from '../../slots/FormSlot.tsx';
import type { FormOf, Pages } from '../../../base/document/forms.ts';
import { memberAt } from '../../../base/blocks/preview.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { PAGE_WAYS } from '../../../base/blocks/kinds/request/block.ts';
import { isWayUnknown } from '../../../base/blocks/kinds/request/page-ends.ts';
import {
  LINK_HEADER,
  membersOf,
  valueOnPage,
} from '../../../base/blocks/kinds/request/page-signs.ts';
import {
  PAGES_DEFAULT,
  PAGES_MAX,
  proposePages,
  withProposedWay,
} from '../../../base/blocks/kinds/request/propose-pages.ts';
import { firstPageOf } from '../first-pages.ts';

const WAYS = (
  [
    ['link', 'The response has the URL of the next page'],
    ['cursor', 'The response has a token, which is sent back'],
    ['last-item', 'Such as its id, which is sent back'],
    ['offset', 'The number of items read so far'],
    ['number', 'It counts up until a page is empty'],
  ] as const
).map(([id, description]) => ({ id, label: PAGE_WAYS[id], description }));

const UNKNOWN_WAY = { id: 'unknown', label: 'Not known yet' } as const;

const PLACES = [
  { id: 'query', label: 'In the query' },
  { id: 'body', label: 'In the body' },
] as const;

const NEXT_ROWS: Readonly<Partial<Record<Pages['by'], string>>> = {
  link: `a field, or ${LINK_HEADER}`,
  cursor: 'a field, such as next_cursor',
  'last-item': 'a field of an item, such as id',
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
          page === undefined || path.length === 0 || path[0]?.startsWith('header:') === true
            ? undefined
            : `On the first page: ${shortText(valueOnPage({ body: page, headers: new Headers() }, path))}`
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

export function PagesRows({ form, page, onEdit }: PagesRowsProps) {
  const { pages } = form;
  const propose = (way?: Pages['by']) => proposePages(form, firstPageOf(page), way);
  // If the setting was chosen before the first response came, nothing could be proposed then.
  const proposeLate = useEffectEvent(() => {
    if (pages?.items.length !== 0 || Array.isArray(page)) return;
    const proposed = propose();
    if (proposed.items.length === 0) return;
    onEdit({
      pages: isWayUnknown(pages)
        ? withProposedWay(pages, proposed)
        : { ...pages, items: proposed.items },
    });
  });
  const isPageKnown = page !== undefined;
  useEffect(() => {
    if (isPageKnown) proposeLate();
  }, [isPageKnown]);
  const check = (
    <Check
      isOn={pages !== undefined}
      onChange={(isOn) => onEdit({ pages: isOn ? propose() : undefined })}
    >
      Read all pages
    </Check>
  );
  if (pages === undefined) return check;
  const { by, items, atMost, thenStop, ...way } = pages;
  const change = (changed: Partial<Pages>, how?: 'typed') =>
    onEdit({ pages: { ...pages, ...changed } }, how);
  const changeWay = (changed: Partial<Pages>, how?: 'typed') =>
    change({ ...changed, isTested: undefined }, how);
  const list = memberAt(page, items);
  return (
    <>
      {check}
      <PathRow
        label="Items in"
        row="pages.items"
        placeholder="the body is the list"
        path={items}
        page={page}
        onChange={(path) => change({ items: path }, 'typed')}
      />
      <LabelledRow label="Pages by" row="pages.by">
        <Select
          label="Pages by"
          isLabelHidden
          choices={isWayUnknown(pages) ? [UNKNOWN_WAY, ...WAYS] : WAYS}
          value={isWayUnknown(pages) ? UNKNOWN_WAY.id : by}
          onChange={(chosen) => {
            if (chosen !== UNKNOWN_WAY.id)
              onEdit({ pages: withProposedWay(pages, propose(chosen)) });
          }}
        />
      </LabelledRow>
      {NEXT_ROWS[by] !== undefined && (
        <PathRow
          label="Next from"
          row="pages.next"
          placeholder={NEXT_ROWS[by]}
          path={way.next}
          page={by === 'last-item' ? (Array.isArray(list) ? list.at(-1) : undefined) : page}
          onChange={(next) => changeWay({ next }, 'typed')}
        />
      )}
      {by !== 'link' && (
        <LabelledRow label="Send it as" row="pages.parameter">
          <LiveField
            label="Send it as"
            isLabelHidden
            placeholder={
              way.isInBody
                ? 'a name in the body, such as variables.after'
                : 'a name in the query, such as after'
            }
            value={way.parameter}
            onChange={(text = '') =>
              changeWay({ parameter: text.replaceAll(/^[?&]|=$/gu, '') }, 'typed')
            }
          />
        </LabelledRow>
      )}
      {by !== 'link' && (form.method !== 'GET' || way.isInBody) && (
        <Segments
          label="Where the request carries it"
          choices={PLACES}
          value={way.isInBody ? 'body' : 'query'}
          onChange={(place) => changeWay({ isInBody: place === 'body' || undefined })}
        />
      )}
      <LimitRow
        plural="pages"
        limit={{ atMost, ...(thenStop && { thenStop }) }}
        byDefault={PAGES_DEFAULT}
        max={PAGES_MAX}
        onEdit={(limit, how) => onEdit({ pages: { by, items, ...way, ...limit } }, how)}
      />
      <Hint>
        {way.isTested && 'Send it has reached a second page this way. '}A run fails if its last page
        says that there is more.
      </Hint>
    </>
  );
}

/** The settings that few lists need. They stand under *More*. */
export function RarePagesRows({
  pages,
  onEdit,
}: { readonly pages: Pages } & Pick<PagesRowsProps, 'onEdit'>) {
  return (
    <>
      <Check
        isOn={pages.mayLackList === true}
        onChange={(isOn) => onEdit({ pages: { ...pages, mayLackList: isOn || undefined } })}
      >
        A missing list is empty
      </Check>
      <LiveField
        label="Not about pages"
        placeholder="none"
        hint="Fields of a page that only seem to say that there is more, such as a total that is a sum of money."
        value={pages.ignored?.join(', ')}
        onChange={(text) =>
          onEdit({ pages: { ...pages, ignored: text?.split(/[\s,]+/u).filter(Boolean) } }, 'typed')
        }
      />
    </>
  );
}
