/** A text filter that is stored in the address. It applies when typing pauses. */
import type { Query } from '@stormglass/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { Field } from '../ui/Field.tsx';
import { changeQuery } from '../address/use-address-query.ts';

export const TYPING_PAUSE_MS = 200;
/** Half-typed text is often wrong, so its error waits longer. */
const ERROR_PAUSE_MS = 1_200;

interface FilterFieldProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly placeholder?: string;
  readonly autoFocus?: boolean;
  /** The filter's current value in the address, as text. */
  readonly value: string | undefined;
  /** Converts typed text to query fields, or returns an error message. */
  readonly parse: (text: string) => Query | string;
}

export function FilterField({ value = '', parse, ...field }: FilterFieldProps) {
  const [typed, setTyped] = useState<string>();
  const [error, setError] = useState<string>();
  const apply = (isDone: boolean) => {
    if (typed === undefined) return;
    const parsed = parse(typed);
    if (typeof parsed !== 'string') changeQuery(parsed);
    if (!isDone) return;
    if (typeof parsed === 'string') setError(parsed);
    else setTyped(undefined);
  };
  const onPause = useEffectEvent(() => apply(false));
  const onLongPause = useEffectEvent(() => {
    const parsed = parse(typed ?? '');
    if (typeof parsed === 'string') setError(parsed);
  });
  useEffect(() => {
    if (typed === undefined) return undefined;
    const timers = [setTimeout(onPause, TYPING_PAUSE_MS), setTimeout(onLongPause, ERROR_PAUSE_MS)];
    return () => {
      for (const timer of timers) clearTimeout(timer);
    };
  }, [typed]);
  return (
    <Field
      {...field}
      value={typed ?? value}
      error={error}
      onChange={(text) => {
        setTyped(text);
        setError(undefined);
      }}
      onBlur={() => apply(true)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') apply(true);
        else event.continuePropagation();
      }}
    />
  );
}
