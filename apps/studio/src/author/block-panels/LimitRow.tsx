/** The control *At most N, then fail* or *then stop*. */
import type { Limit } from '../../base/document/forms.ts';
import { Select } from '../../base/ui/Select.tsx';
import { countError, countOf } from '../flow-forms/port-form.ts';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Hint, LabelledRow } from '../panel-parts/parts.tsx';
import type { Edit } from '../slots/FormSlot.tsx';
import styles from './LimitRow.module.css';

const ENDINGS = [
  { id: 'fail', label: 'then fail' },
  { id: 'stop', label: 'then stop' },
] as const;

interface LimitRowProps {
  /** The noun for the counted things, such as `pages`. */
  readonly plural: string;
  readonly limit: Limit;
  /** The limit while the field is empty. */
  readonly byDefault: number;
  readonly max: number;
  readonly onEdit: Edit<Limit>;
}

export function LimitRow({ plural, limit, byDefault, max, onEdit }: LimitRowProps) {
  const { atMost, thenStop } = limit;
  return (
    <>
      <LabelledRow label="At most" row="limit">
        <div className={styles['limit']}>
          <LiveField
            label={`At most this many ${plural}`}
            isLabelHidden
            placeholder={`${byDefault}`}
            value={atMost}
            check={(text) => countError(text, 1, max)}
            onChange={(text = '') =>
              onEdit({ ...limit, atMost: countOf(text) ?? byDefault }, 'typed')
            }
          />
          <span>{plural}</span>
          <Select
            label={`With more ${plural}`}
            isLabelHidden
            choices={ENDINGS}
            value={thenStop === true ? 'stop' : 'fail'}
            onChange={(ending) =>
              onEdit(ending === 'stop' ? { atMost, thenStop: true } : { atMost })
            }
          />
        </div>
      </LabelledRow>
      {thenStop === true && (
        <Hint>
          If it stops early, its field <code>hasMore</code> is true.
        </Hint>
      )}
    </>
  );
}
