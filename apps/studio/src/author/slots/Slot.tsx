/** A place in a form that takes typed text and chips. */
import {
  type ClipboardEvent,
  type KeyboardEvent,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { createPortal } from 'react-dom';
import { redoGesture, undoGesture } from '../../base/document/document-store.ts';
import {
  type Chip,
  type FormValue,
  isFieldChip,
  shapeOf,
} from '../../base/document/form-values.ts';
import { endTyping } from '../../base/document/typed-gesture.ts';
import { useAskedRow } from '../panel/use-asked-row.ts';
import { aimAt, takeClickedFields } from './aim.ts';
import { useCardFields } from './card-fields.ts';
import { ChipChoices } from './ChipChoices.tsx';
import { ChipView, OrElse } from './ChipView.tsx';
import { pointField, useFieldDrop } from './field-drag.ts';
import { shortText } from './field-texts.ts';
import { FieldSearch } from './FieldSearch.tsx';
import { findFields, isQuery } from './find-fields.ts';
import { forgetSample, isSample, noteSamples } from './samples.ts';
import { caretPlace, type Point, readSlot, select, selectionIn, spanAt } from './slot-dom.ts';
import {
  CHIP,
  endOfWord,
  isOneValue,
  isSame,
  offsetOfChip,
  type SlotMode,
  type SlotText,
  type Span,
  spanForField,
  spliced,
  textOfValue,
  valueOfText,
} from './slot-text.ts';
import { useSecrets } from './use-secrets.ts';
import { useSlotText } from './use-slot-text.ts';
import styles from './Slot.module.css';

export interface SlotProps {
  /** The id of the card whose fields it takes. */
  readonly card: string;
  readonly label: string;
  readonly value: FormValue;
  readonly mode: SlotMode;
  readonly placeholder?: string | undefined;
  /** `openPanel` leads here under this name. */
  readonly row?: string | undefined;
  /** It is not amber while it is empty. */
  readonly isOptional?: boolean | undefined;
  /** Its chips give their field as it is, with no stand-in and no other reading. */
  readonly isBare?: boolean | undefined;
  /** It is too narrow to show the example's value beside its chip. */
  readonly isNarrow?: boolean | undefined;
  /** Enter makes a new line, and not only Shift+Enter. */
  readonly isMultiline?: boolean | undefined;
  /** The example fails here. */
  readonly isAtFault?: boolean | undefined;
  readonly autoFocus?: boolean | undefined;
  readonly takes?: ((chip: Chip) => boolean) | undefined;
  readonly onChange: (value: FormValue, isTyped: boolean) => void;
  /** Gets the value that a drop would make, and nothing once the field has left. */
  readonly onTry?: ((value: FormValue | undefined) => void) | undefined;
  readonly onEnter?: (() => void) | undefined;
}

/** From the offset of its `{` to the caret. */
interface Search {
  readonly span: Span;
  readonly active: number;
}

const hasRows = (value: FormValue): boolean => ['rows', 'list'].includes(shapeOf(value).kind);

const lacksStandIn = (chip: Chip): boolean =>
  isFieldChip(chip) && chip.else !== undefined && shapeOf(chip.else).kind === 'empty';

export function Slot(props: SlotProps) {
  const { card, label, value, mode, isBare = false, takes, onChange, onTry } = props;
  const fields = useCardFields(card);
  const [frame, box] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const { slot, hosts, show, settle, setComposing } = useSlotText(box, value, mode);
  const { text, chips } = slot;
  const [search, setSearch] = useState<Search>();
  const [chosen, setChosen] = useState<number>();
  const [landing, setLanding] = useState<{ readonly span: Span; readonly caret: Point }>();
  const [left, pressed] = [useRef<Span>(undefined), useRef(false)];
  const id = useId();
  const secrets = (useSecrets(takes?.({ $secret: '' }) === true) ?? []).map(({ name }) => ({
    name,
    chip: { $secret: name },
  }));
  const selection = (): Span =>
    (box.current && selectionIn(box.current)) ?? [text.length, text.length];

  function change(next: SlotText, caret: number | undefined, isTyped: boolean) {
    const made = show(next, caret);
    // Typed JSON becomes rows only when it is left, so that the focus stays here.
    if (isSame(made, value) || (isTyped && hasRows(made))) return;
    if (isTyped && typeof made === 'string') forgetSample(made);
    onChange(made, isTyped);
  }

  const offered = (chip: Chip): Chip => (isBare ? chip : fields.offer(chip));

  function put(chip: Chip, span: Span) {
    const [made, next] = [offered(chip), spliced(slot, span, offered(chip))];
    setSearch(undefined);
    change(next, span[0] + 1, false);
    if (lacksStandIn(made)) setChosen(next.text.slice(0, span[0]).split(CHIP).length - 1);
  }

  const spanFor = (chip: Chip, aimed: Span): Span =>
    spanForField(slot, mode, aimed, chip, typeof value === 'string' && isSample(value));

  function spanUnder(chip: Chip, point: Point): Span {
    const [start, end] = box.current ? spanAt(box.current, point) : [0, 0];
    const offset = endOfWord(text, start);
    return spanFor(chip, start === end ? [offset, offset] : [start, end]);
  }

  const drop = useFieldDrop({
    takes,
    onDrop: (chip, point) => put(chip, spanUnder(chip, point)),
    onOver(chip, point) {
      const span = point && spanUnder(chip, point);
      if (isSame(span, landing?.span) || !box.current || !frame.current) return;
      setLanding(span && { span, caret: caretPlace(box.current, span[0], frame.current) });
      onTry?.(span && valueOfText(spliced(slot, span, chip), mode));
    },
  });

  useLayoutEffect(() => {
    if (frame.current === null) return;
    drop.ref(frame.current);
    takeClickedFields(frame.current, (chip) => {
      const aimed = document.activeElement === box.current ? selection() : left.current;
      const fits = aimed !== undefined && aimed[1] <= text.length;
      if (takes?.(chip) !== false)
        put(chip, spanFor(chip, fits ? aimed : [text.length, text.length]));
    });
  });
  useAskedRow(props.row, () => box.current?.focus());
  useEffect(() => {
    if (props.autoFocus === true && text === '') box.current?.focus();
    // eslint-disable-next-line react/exhaustive-deps -- only the first focus
  }, []);

  const query =
    search && text.slice(search.span[0] + (text[search.span[0]] === '{' ? 1 : 0), search.span[1]);
  const found =
    query === undefined
      ? []
      : findFields(fields.groups, query, secrets).filter(({ chip }) => takes?.(chip) !== false);
  const active = Math.min(search?.active ?? 0, found.length - 1);

  function pick(chip: Chip, { span }: Search) {
    const rest = spliced(slot, span).text;
    put(chip, mode === 'field' || isOneValue(rest) ? [0, text.length] : span);
  }

  function readInput() {
    if (box.current === null) return;
    const [read, [caret]] = [readSlot(box.current), selection()];
    const isBrace =
      read.text[caret - 1] === '{' && read.text !== text.slice(0, caret) + text.slice(caret + 1);
    const anyText = mode === 'field' && read.text !== CHIP ? read.chips.length : undefined;
    const start = isBrace ? caret - 1 : (search?.span[0] ?? anyText);
    const typed = start === undefined ? '' : read.text.slice(start, caret);
    const goesOn =
      mode === 'field' ? read.text !== CHIP : typed.startsWith('{') && isQuery(typed.slice(1));
    setSearch(start !== undefined && goesOn ? { span: [start, caret], active: 0 } : undefined);
    const isQuoted = slot.isQuoted && read.text !== '' && !isReplacing.current;
    change({ ...read, isQuoted }, undefined, true);
  }
  const isReplacing = useRef(false);

  function insert(added: string, span = selection(), isTyped = true) {
    setSearch(undefined);
    change(spliced(slot, span, added), span[0] + added.length, isTyped);
  }

  function paste(event: ClipboardEvent) {
    if (event.defaultPrevented) return;
    event.preventDefault();
    const copied = event.clipboardData
      .getData('text/plain')
      .replaceAll('\r\n', '\n')
      .replaceAll(CHIP, '');
    const isLine = mode !== 'value' && props.isMultiline !== true;
    const whole = valueOfText(spliced(slot, selection(), copied.trim()), mode);
    if (!hasRows(whole))
      return insert(
        isLine ? copied.replaceAll(/\s*\n\s*/gu, ' ').trim() : copied,
        selection(),
        false,
      );
    noteSamples(whole);
    onChange(whole, false);
  }

  function leave() {
    const made = valueOfText(slot, mode);
    left.current = isSame(textOfValue(made, mode), slot) ? selection() : undefined;
    setSearch(undefined);
    if (hasRows(made) && !isSame(made, value)) onChange(made, false);
    settle();
    endTyping();
  }

  /** Returns whether the key was the search's. */
  function searchBy(key: string, now: Search): boolean {
    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    const chip = found[active]?.chip;
    const isTaking = key === 'Enter' || ((key === '}' || key === 'Tab') && query !== '');
    if (step !== undefined)
      setSearch({ ...now, active: (active + step + found.length) % found.length || 0 });
    else if (isTaking && chip !== undefined) pick(chip, now);
    else if (key === 'Escape') setSearch(undefined);
    else return false;
    return true;
  }

  /** Returns whether the browser is to leave the key alone. Beside a chip, its own caret would stumble. */
  function editBy({ key, shiftKey, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
    const [start, end] = selection();
    if ((ctrlKey || metaKey) && /^[yz]$/iu.test(key))
      (shiftKey || key === 'y' ? redoGesture : undoGesture)();
    else if (
      (key === 'Enter' && (shiftKey ? mode === 'value' : false)) ||
      (key === 'Enter' && props.isMultiline === true)
    )
      insert('\n');
    else if (key === 'Enter' && props.onEnter !== undefined) props.onEnter();
    else if (key === 'Enter' && text === CHIP) setChosen(0);
    else if (key === 'Enter') leave();
    else if (start !== end || shiftKey || ctrlKey || metaKey || altKey) return false;
    else if (key === 'Backspace' && (text === '' || /[\n\uFDD0]/u.test(text.charAt(start - 1))))
      insert('', [Math.max(0, start - 1), start]);
    else if (key === 'Delete' && text[start] === CHIP) insert('', [start, start + 1]);
    else if (key === 'ArrowLeft' && text[start - 1] === CHIP && box.current)
      select(box.current, [start - 1, start - 1]);
    else if (key === 'ArrowRight' && text[start] === CHIP && box.current)
      select(box.current, [start + 1, start + 1]);
    else return false;
    return true;
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.target !== box.current || event.nativeEvent.isComposing) return;
    if (/^(?:ArrowLeft|ArrowRight|Home|End)$/u.test(event.key)) setSearch(undefined);
    if (!(search !== undefined && searchBy(event.key, search)) && !editBy(event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  const spanOfChip = (at: number): Span => [offsetOfChip(text, at), offsetOfChip(text, at) + 1];
  function remove(at: number) {
    setChosen(undefined);
    change(spliced(slot, spanOfChip(at)), spanOfChip(at)[0], false);
  }
  function onChipKey(event: KeyboardEvent, at: number) {
    if (event.key === 'Enter' || event.key === ' ') setChosen(at);
    else if (event.key === 'Backspace' || event.key === 'Delete') remove(at);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  const made = valueOfText(slot, mode);
  const { kind } = shapeOf(made);
  const isText = mode === 'value' && (kind === 'text' || typeof made === 'string');
  const [only, open] = [
    kind === 'chip' ? chips[0] : undefined,
    chosen === undefined ? undefined : chips[chosen],
  ];
  const isPlainChip =
    only !== undefined &&
    !('else' in only || 'leaveOut' in only || '$token' in only || '$secret' in only);
  const shown =
    isPlainChip && props.isNarrow !== true && !isSame(only, { $run: 'key' })
      ? shortText(fields.about(only).value)
      : undefined;
  const isReplaced = landing !== undefined && text !== '' && isSame(landing.span, [0, text.length]);
  const canSwitch =
    mode === 'value' &&
    chips.length === 0 &&
    isOneValue(text) &&
    !/^["[{]/u.test(text) &&
    typeof valueOfText({ ...slot, isQuoted: false }, mode) !== 'string';
  const ownType = /^[\d-]/u.test(text) ? 'number' : text;
  return (
    <div
      ref={frame}
      className={styles['slot']}
      data-slot={label}
      data-empty={kind === 'empty' && props.isOptional !== true}
      data-fault={props.isAtFault}
      data-drop={drop.isOver ? (isReplaced ? 'replaces' : 'inserts') : drop.dragged && 'takes'}
      data-multiline={props.isMultiline}
    >
      <div
        ref={box}
        role={search === undefined ? 'textbox' : 'combobox'}
        contentEditable
        tabIndex={0}
        spellCheck={false}
        autoCapitalize="off"
        aria-label={label}
        aria-invalid={props.isAtFault}
        {...(search && { 'aria-expanded': true, 'aria-controls': id })}
        {...(search && active >= 0 && { 'aria-activedescendant': `${id}-${active}` })}
        data-placeholder={
          props.placeholder ?? (mode === 'field' ? 'A field' : 'A value or a field')
        }
        data-leads={text.startsWith(CHIP) && !isText}
        data-quoted={isText && (slot.isQuoted || !text.startsWith('"'))}
        className={styles['text']}
        onPointerDown={() => (pressed.current = true)}
        onFocus={({ target, currentTarget }) => {
          if (!currentTarget.contains(target)) return;
          aimAt(frame.current);
          if (target === currentTarget && !pressed.current)
            select(
              currentTarget,
              isOneValue(text) || text === CHIP ? [0, text.length] : [text.length, text.length],
            );
        }}
        onBlur={() => {
          pressed.current = false;
          leave();
        }}
        onBeforeInput={() =>
          (isReplacing.current = text !== '' && isSame(selection(), [0, text.length]))
        }
        onInput={() => {
          readInput();
          isReplacing.current = false;
        }}
        onCompositionStart={() => setComposing(true)}
        onCompositionEnd={() => {
          setComposing(false);
          readInput();
        }}
        onKeyDown={onKeyDown}
        onPaste={paste}
        onDrop={(event) => event.preventDefault()}
      />
      {chips.map((chip, at) => {
        const host = hosts[at];
        const button = (
          <span
            role="button"
            tabIndex={0}
            aria-haspopup="dialog"
            className={styles['held']}
            data-replaced={!isReplaced && isSame(landing?.span, spanOfChip(at))}
            {...pointField(chip)}
            onClick={() => setChosen(at)}
            onKeyDown={(event) => onChipKey(event, at)}
          >
            <ChipView card={card} chip={chip} />
            <OrElse card={card} chip={chip} />
          </span>
        );
        return host && createPortal(button, host, at);
      })}
      {isReplaced && <em>replaces it</em>}
      {!isReplaced && shown !== undefined && (
        <small className="ellipsis" title={shown}>
          {shown}
        </small>
      )}
      {canSwitch && (
        <button
          type="button"
          tabIndex={-1}
          className={styles['type']}
          title={slot.isQuoted ? 'Take the quotes away' : 'Make it a text'}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => change({ ...slot, isQuoted: !slot.isQuoted }, text.length, false)}
        >
          {slot.isQuoted ? 'a text' : ownType === 'number' ? 'a number' : 'no text'}
        </button>
      )}
      {landing !== undefined && landing.span[0] === landing.span[1] && text !== '' && (
        <span className={styles['caret']} style={{ left: landing.caret.x, top: landing.caret.y }} />
      )}
      {search !== undefined && (
        <FieldSearch
          {...{ id, card, found, active }}
          anchor={frame}
          onPick={(chip) => pick(chip, search)}
        />
      )}
      {open !== undefined && chosen !== undefined && (
        <ChipChoices
          card={card}
          chip={open}
          anchor={frame}
          isBare={isBare}
          onChange={(chip, isTyped) =>
            change({ ...slot, chips: chips.with(chosen, chip) }, undefined, isTyped)
          }
          onRemove={() => remove(chosen)}
          onClose={() => setChosen(undefined)}
        />
      )}
    </div>
  );
}
