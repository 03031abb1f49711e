/** The choice of the time that the Live view shows. It is kept in the address. */
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { Select } from '../../base/ui/Select.tsx';
import { spanText } from './figures.ts';

const SPANS = [60, 300, 1_800].map((seconds) => ({
  id: String(seconds),
  label: `Last ${spanText(seconds)}`,
}));

/** The chosen number of seconds, as text. */
export function useSpan(): string {
  const chosen = useAddressQuery()['seconds'];
  return SPANS.find(({ id }) => id === chosen)?.id ?? '60';
}

export const SpanSelect = ({ span }: { readonly span: string }) => (
  <Select
    label="Time shown"
    isLabelHidden
    choices={SPANS}
    value={span}
    onChange={(id) => changeQuery({ seconds: id === '60' ? undefined : id })}
  />
);
