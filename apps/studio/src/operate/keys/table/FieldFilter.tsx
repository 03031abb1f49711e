/** The condition on one field of an index: a value, or a range. */
import { type Bounds, isBounds, parseQuery } from '@stormglass/core';
import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { Dialog, DialogTrigger, Popover } from 'react-aria-components';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { isTime } from './columns.ts';
import {
  blockerOf,
  type Condition,
  conditionOf,
  conditionText,
  sortedFieldOf,
  type TableView,
  typedText,
  valueOfTyped,
  withCondition,
} from './table-view.ts';
import menu from '../../../base/ui/Menu.module.css';
import page from '../../../base/page/Page.module.css';
import styles from './Table.module.css';

const OFFERED_MAX = 8;

interface FieldFilterProps {
  readonly view: TableView;
  readonly field: string;
  /** The field's values on the page. */
  readonly samples: readonly unknown[];
}

const textOf = (value: Condition | undefined): string =>
  value === undefined || isBounds(value) ? '' : typedText(value);

function ConditionForm({
  view,
  field,
  samples,
  onClose,
}: FieldFilterProps & { readonly onClose: () => void }) {
  const condition = conditionOf(view, field);
  const bounds: Bounds = condition !== undefined && isBounds(condition) ? condition : {};
  const [texts, setTexts] = useState({
    is: textOf(condition),
    gte: textOf(bounds.gte),
    lt: textOf(bounds.lt),
  });
  const [error, setError] = useState<string>();
  const apply = (chosen: Condition | undefined): void => {
    changeQuery(withCondition(view, field, chosen));
    onClose();
  };
  function submit(): void {
    const typed = Object.entries(texts)
      .filter(([, text]) => text.trim() !== '')
      .map(([name, text]) => [name, valueOfTyped(text.trim(), samples)] as const);
    const given = typed[0]?.[0] === 'is' ? typed[0][1] : Object.fromEntries(typed);
    const query = parseQuery('query', {
      prefix: '',
      where: typed.length === 0 ? {} : { [field]: given },
    });
    if (query.ok) apply(Object.values(query.value.where)[0]);
    else setError(query.failure.detail);
  }
  const offered = [...new Set(samples)].filter(
    (one) => typeof one === 'string' || typeof one === 'boolean',
  );
  return (
    <form
      className={styles['condition']}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <Field
        label="Is"
        isMono
        autoFocus
        value={texts.is}
        hint="null finds the values that lack the field."
        onChange={(is) => setTexts({ is, gte: '', lt: '' })}
      />
      {offered.length > 0 && offered.length <= OFFERED_MAX && (
        <div className={page['line']}>
          {offered.map((value) => (
            <Button key={typedText(value)} size="small" onPress={() => apply(value)}>
              <span className="ellipsis">{typedText(value)}</span>
            </Button>
          ))}
        </div>
      )}
      <div className={styles['bounds']}>
        <Field
          label="Or from"
          isMono
          value={texts.gte}
          onChange={(gte) => setTexts({ ...texts, is: '', gte })}
        />
        <Field
          label="Below"
          isMono
          value={texts.lt}
          onChange={(lt) => setTexts({ ...texts, is: '', lt })}
        />
      </div>
      {samples.some(isTime) && (
        <p className={page['quiet']}>
          Times compare as text: <code>{samples.find(isTime)?.slice(0, 10)}</code>
        </p>
      )}
      {error !== undefined && <Notice tone="danger">{error}</Notice>}
      <div className={page['line']}>
        <Button type="submit" variant="primary">
          Filter
        </Button>
        {condition !== undefined && <Button onPress={() => apply(undefined)}>Any value</Button>}
      </div>
    </form>
  );
}

function orderText({ view, field, samples }: FieldFilterProps): string {
  if (field !== sortedFieldOf(view)) return '';
  const [up, down] = samples.some(isTime)
    ? ['oldest first', 'newest first']
    : ['ascending', 'descending'];
  return `, ${view.isDescending ? down : up}`;
}

export function FieldFilter(props: FieldFilterProps) {
  const { view, field } = props;
  const condition = conditionOf(view, field);
  const blocker = blockerOf(view, field);
  const text =
    condition === undefined
      ? 'any'
      : `${isBounds(condition) ? '' : 'is '}${conditionText(condition)}`;
  return (
    <DialogTrigger>
      <Button>
        <code className={page['quiet']}>{field}</code>{' '}
        <span className={`ellipsis ${styles['chosen'] ?? ''}`}>
          {text}
          {orderText(props)}
        </span>
        <ChevronDown size={14} aria-hidden />
      </Button>
      <Popover offset={4} placement="bottom start" className={menu['popover'] ?? ''}>
        <Dialog aria-label={`Filter by ${field}`} className={styles['filter'] ?? ''}>
          {({ close }) =>
            blocker === undefined ? (
              <ConditionForm {...props} onClose={close} />
            ) : (
              <p>
                This index sorts by <code>{blocker}</code> first. Choose one value of that, or make
                an index that begins with <code>{field}</code>.
              </p>
            )
          }
        </Dialog>
      </Popover>
    </DialogTrigger>
  );
}
