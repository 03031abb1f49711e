/** The length of time that a page's charts show, and the control that chooses it. */
import { useState } from 'react';
import { Select } from '../../base/ui/Select.tsx';

const USUAL = '30';
const SPANS = [
  { id: '5', label: 'Last 5 minutes' },
  { id: USUAL, label: 'Last 30 minutes' },
  { id: 'Infinity', label: 'All that is known' },
];

interface Focus {
  readonly id: string;
  readonly label: string;
  /** It is shown until the user chooses something else. */
  readonly isDefault: boolean;
}

/** @param focus a further choice: the time around one event. With it, `spanMs` is the usual span */
export function useSpan(focus?: Focus) {
  const [choice, setChoice] = useState<{ id: string; beside: string | undefined }>();
  const isOpen = choice === undefined || choice.beside !== focus?.id;
  const span = SPANS.find(({ id }) => id === choice?.id)?.id ?? USUAL;
  const isFocused = focus !== undefined && (isOpen ? focus.isDefault : choice.id === focus.id);
  const control = (
    <Select
      label="Time shown"
      isLabelHidden
      size="small"
      choices={focus === undefined ? SPANS : [{ id: focus.id, label: focus.label }, ...SPANS]}
      value={isFocused ? focus.id : span}
      onChange={(id) => setChoice({ id, beside: focus?.id })}
    />
  );
  return { spanMs: Number(isFocused ? USUAL : span) * 60_000, isFocused, control };
}
