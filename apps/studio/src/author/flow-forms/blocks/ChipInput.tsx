/** A line of text with chips in it. Each stretch of text is an input of its own. */
import { KeyRound, X } from 'lucide-react';
import {
  type DragEvent,
  Fragment,
  type KeyboardEvent,
  useEffect,
  useLayoutEffect,
  useRef,
} from 'react';
import { type Chip, chipText, type Part } from '../../../base/document/templates.ts';
import { useChips, useChipTarget } from './chip-context.ts';
import styles from './Blocks.module.css';

interface ChipInputProps {
  readonly label: string;
  readonly parts: readonly Part[];
  readonly placeholder: string;
  readonly autoFocus?: boolean;
  readonly onChange: (parts: readonly Part[]) => void;
}

/** The width of a character of the fixed font. */
const CHARACTER_EM = 0.6;

/** The stretch, and the position in it. */
type Caret = readonly [at: number, offset: number];

/** There is one text more than there are chips. */
function stretchesOf(parts: readonly Part[]) {
  const [texts, chips]: [string[], Chip[]] = [[''], []];
  for (const part of parts) {
    if (typeof part === 'string') texts.push(`${texts.pop()}${part}`);
    else {
      chips.push(part);
      texts.push('');
    }
  }
  return { texts, chips };
}

export function ChipInput({ label, parts, placeholder, autoFocus, onChange }: ChipInputProps) {
  const { sourceOf } = useChips();
  const box = useRef<HTMLDivElement>(null);
  const caret = useRef<Caret>(undefined);
  const owed = useRef<Caret>(undefined);
  const { texts, chips } = stretchesOf(parts);
  const all = texts.flatMap((text, at): Part[] => [text, ...chips.slice(at, at + 1)]);
  const end: Caret = [chips.length, texts.at(-1)?.length ?? 0];
  const inputs = () => [...(box.current?.querySelectorAll('input') ?? [])];
  function moveTo([at, offset]: Caret) {
    inputs()[at]?.focus();
    inputs()[at]?.setSelectionRange(offset, offset);
    caret.current = [at, offset];
  }
  useLayoutEffect(() => {
    if (owed.current !== undefined) moveTo(owed.current);
    owed.current = undefined;
  });
  useEffect(() => {
    if (autoFocus === true) moveTo(end);
    // eslint-disable-next-line react/exhaustive-deps -- only the form's first focus
  }, []);
  function change(next: readonly Part[], then: Caret) {
    owed.current = then;
    onChange(next);
  }
  function caretAt({ target, clientX }: DragEvent): Caret {
    const at = inputs().findIndex((input) => input === target);
    const [input, text = ''] = [inputs()[at], texts[at]];
    if (input === undefined) return end;
    const x = clientX - input.getBoundingClientRect().left + input.scrollLeft;
    const offset = Math.round(
      x / (CHARACTER_EM * Number.parseFloat(getComputedStyle(input).fontSize)),
    );
    // A drop is seldom exact, so it goes to the end of the word that it hits.
    return [
      at,
      text.slice(0, offset).length + (/^[\w.:-]*[/=]?/u.exec(text.slice(offset))?.[0].length ?? 0),
    ];
  }
  const target = useChipTarget((chip, drop) => {
    const [at, offset] = drop ? caretAt(drop) : (caret.current ?? end);
    const text = texts[at] ?? '';
    change(all.toSpliced(2 * at, 1, text.slice(0, offset), chip, text.slice(offset)), [at + 1, 0]);
  });
  function titleOf(chip: Chip): string {
    if ('run' in chip) return 'Another in each run, and the same when a run is tried again';
    return 'secret' in chip ? 'A secret' : `From ${sourceOf(chip.port) ?? 'no line'}`;
  }
  const remove = (at: number) => change(all.toSpliced(2 * at + 1, 1), [at, texts[at]?.length ?? 0]);
  function onKeyDown(event: KeyboardEvent<HTMLInputElement>, at: number) {
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    const [isAtStart, isAtEnd] = [
      selectionEnd === 0 && at > 0,
      selectionStart === value.length && at < chips.length,
    ];
    if (event.key === 'Backspace' && isAtStart) remove(at - 1);
    else if (event.key === 'Delete' && isAtEnd) remove(at);
    else if (event.key === 'ArrowLeft' && isAtStart) moveTo([at - 1, texts[at - 1]?.length ?? 0]);
    else if (event.key === 'ArrowRight' && isAtEnd) moveTo([at + 1, 0]);
    else return;
    event.preventDefault();
  }
  return (
    <div ref={box} className={styles['text']} data-testid={`text-${label}`} {...target.props}>
      {texts.map((text, at) => {
        const chip = chips[at];
        return (
          <Fragment key={at}>
            <input
              aria-label={at === 0 ? label : `${label}, after chip ${at}`}
              style={{ width: `calc(${text.length}ch + 3px)` }}
              placeholder={chips.length === 0 ? placeholder : undefined}
              autoComplete="off"
              autoCapitalize="off"
              spellCheck={false}
              tabIndex={chip === undefined ? undefined : -1}
              value={text}
              onFocus={target.aim}
              onBlur={({ currentTarget }) => {
                caret.current = [at, currentTarget.selectionEnd ?? text.length];
              }}
              onChange={({ currentTarget }) => onChange(all.with(2 * at, currentTarget.value))}
              onKeyDown={(event) => onKeyDown(event, at)}
            />
            {chip && (
              <span
                className={styles['chip']}
                data-secret={'secret' in chip || undefined}
                title={titleOf(chip)}
              >
                {'secret' in chip && <KeyRound size={12} aria-hidden />}
                {chipText(chip)}
                <button
                  type="button"
                  tabIndex={-1}
                  aria-label={`Remove ${chipText(chip)}`}
                  onClick={() => remove(at)}
                >
                  <X size={12} aria-hidden />
                </button>
              </span>
            )}
          </Fragment>
        );
      })}
    </div>
  );
}
