/** A length of time as a number and its unit. */
import { useState } from 'react';
import { Select } from '../../base/ui/Select.tsx';
import { LiveField } from '../panel-parts/LiveField.tsx';

const UNITS = [
  { id: 'days', label: 'days', ms: 86_400_000 },
  { id: 'hours', label: 'hours', ms: 3_600_000 },
  { id: 'minutes', label: 'minutes', ms: 60_000 },
  { id: 'seconds', label: 'seconds', ms: 1_000 },
] as const;

interface DurationFieldsProps {
  readonly label: string;
  readonly placeholder?: string;
  readonly ms: number | undefined;
  readonly longest: { readonly ms: number; readonly text: string };
  /** It refuses 0. */
  readonly isPositive?: boolean;
  /** Gets `undefined` for an empty field. */
  readonly onChange: (ms: number | undefined, isTyped: boolean) => void;
}

export function DurationFields({
  label,
  placeholder,
  ms,
  longest,
  isPositive,
  onChange,
}: DurationFieldsProps) {
  const [chosen, choose] = useState(UNITS.find((unit) => (ms ?? 0) % unit.ms === 0) ?? UNITS[3]);
  // An undo may bring back a length that the chosen unit cannot say.
  const unit =
    [chosen, ...UNITS].find((candidate) => (100 * (ms ?? 0)) % candidate.ms === 0) ?? UNITS[3];
  const amount = ms === undefined ? undefined : ms / unit.ms;
  function check(text: string) {
    if (!/^\d+(?:\.\d\d?)?$/u.test(text.trim())) return 'A number, such as 3 or 1.5.';
    if (isPositive && Number(text) === 0) return 'More than 0.';
    return Number(text) * unit.ms > longest.ms ? `At most ${longest.text}.` : undefined;
  }
  return (
    <>
      <LiveField
        label={`${label}, in ${unit.label}`}
        isLabelHidden
        placeholder={placeholder}
        value={amount}
        check={check}
        onChange={(text) =>
          onChange(text === undefined ? undefined : Math.round(Number(text) * unit.ms), true)
        }
      />
      <Select
        label="Unit of time"
        isLabelHidden
        choices={UNITS}
        value={unit.id}
        onChange={(id) => {
          const next = UNITS.find((candidate) => candidate.id === id) ?? unit;
          choose(next);
          if (amount !== undefined)
            onChange(Math.min(Math.round(amount * next.ms), longest.ms), false);
        }}
      />
    </>
  );
}
