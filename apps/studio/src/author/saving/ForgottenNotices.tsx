/** Says how many sent items a publish or a restore would forget. */
import { countText } from '../../base/text/format-amount.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import type { ForgottenItems } from './forgotten-items.ts';

export const ForgottenNotices = ({
  forgotten,
}: {
  readonly forgotten: readonly ForgottenItems[];
}) =>
  forgotten.map(({ box, count }) => (
    <Notice key={box} tone="warning" data-testid="forgotten-items">
      <strong>
        This forgets the {countText(count, 'item')} that {box} has already handled.
      </strong>{' '}
      Any that are still in the list will be sent again. To keep them, keep that box with its{' '}
      <i>Only new items</i> and its <i>By</i>.
    </Notice>
  ));
