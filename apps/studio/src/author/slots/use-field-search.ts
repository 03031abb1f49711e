/** The search that a `{` begins in a slot. In a slot for one field, any text begins it. */
import { useState } from 'react';
import type { Chip } from '../../base/document/form-values.ts';
import { useCardFields } from './card-fields.ts';
import { findFields, isQuery } from './find-fields.ts';
import { CHIP, type SlotMode, type Span } from './slot-text.ts';
import { useSecrets } from './use-secrets.ts';

interface Searching {
  readonly card: string;
  readonly text: string;
  readonly mode: SlotMode;
  readonly takes: ((chip: Chip) => boolean) | undefined;
  /** The span is that of the brace and what was typed after it. */
  readonly onPick: (chip: Chip, span: Span) => void;
}

export function useFieldSearch({ card, text, mode, takes, onPick }: Searching) {
  const { groups } = useCardFields(card);
  const [search, setSearch] = useState<{ readonly span: Span; readonly active: number }>();
  const secrets = useSecrets(takes?.({ $secret: '' }) === true) ?? [];
  const query = search && text.slice(...search.span).replace(/^[{｛]/u, '');
  const others = secrets.map(({ name }) => ({ name, chip: { $secret: name } }));
  const found = (query === undefined ? [] : findFields(groups(), query, others)).filter(
    ({ chip }) => takes?.(chip) !== false,
  );
  const active = Math.min(search?.active ?? 0, found.length - 1);
  const close = () => setSearch(undefined);
  function pick(chip: Chip) {
    close();
    if (search !== undefined) onPick(chip, search.span);
  }
  return {
    isOpen: search !== undefined,
    found,
    active,
    pick,
    close,
    /** @param isBrace a `{` has just been typed, or the full-width one of an input method */
    follow(next: string, caret: number, isBrace: boolean) {
      const own = mode === 'field' ? next.lastIndexOf(CHIP, caret - 1) + 1 : search?.span[0];
      const start = isBrace ? caret - 1 : own;
      const typed = next.slice(start, caret);
      const continues =
        mode === 'field' ? typed !== '' : /^[{｛]/u.test(typed) && isQuery(typed.slice(1));
      setSearch(start !== undefined && continues ? { span: [start, caret], active: 0 } : undefined);
    },
    /** Returns whether the key was the search's. */
    press(key: string): boolean {
      if (search === undefined) return false;
      if (/^(?:ArrowLeft|ArrowRight|Home|End)$/u.test(key)) close();
      const [step, chip] = [{ ArrowDown: 1, ArrowUp: -1 }[key], found[active]?.chip];
      const isTaking = key === 'Enter' || ((key === '}' || key === 'Tab') && query !== '');
      if (step !== undefined)
        setSearch({ ...search, active: (active + step + found.length) % found.length || 0 });
      else if (isTaking && chip !== undefined) pick(chip);
      else if (key === 'Escape') close();
      else return false;
      return true;
    },
  };
}
