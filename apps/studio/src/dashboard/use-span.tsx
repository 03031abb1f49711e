/** The length of time that a page's charts show, and the control that chooses it. */
import { useState } from 'react';
import { Select } from '../ui/Select.tsx';

const SPANS = [
  { id: '5', label: 'Last 5 minutes' },
  { id: '30', label: 'Last 30 minutes' },
  { id: 'Infinity', label: 'All that is known' },
];

export function useSpan() {
  const [minutes, setMinutes] = useState('30');
  const control = (
    <Select
      label="Time shown"
      isLabelHidden
      size="small"
      choices={SPANS}
      value={minutes}
      onChange={setMinutes}
    />
  );
  return { spanMs: Number(minutes) * 60_000, control };
}
