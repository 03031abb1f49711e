/** A place in a form that takes typed text and chips. */
import { type FocusEvent, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { redoGesture, undoGesture } from '../../base/document/document-store.ts';
import {
  type Chip,
  type FormValue,
  isFieldChip,
  shapeOf,
} from '../../base/document/form-values.ts';
import { endTyping } from '../../base/document/typed-gesture.ts';
import { historyCommandOf } from '../../base/ui/commands.ts';
import { useAskedRow } from '../panel-parts/use-asked-row.ts';
import { setTargetSlot, takeClickedFields } from './target-slot.ts';
import { useCardFields } from './card-fields.ts';
import { ChipChoices } from './ChipChoices.tsx';
import { type Point, useFieldDrop } from '../example/field-drag.ts';
import { FieldSearch } from './FieldSearch.tsx';
import { isEmpty, layoutOf } from '../drawing/row-edits.ts';
import { forgetSample, isSample, noteSamples } from '../pasting/samples.ts';
import { copySpan, pasteInto } from './slot-clipboard.ts';
import type { SlotInput } from './slot-editor.ts';
import {
  CHIP,
  chipsBefore,
  endOfWord,
  isOneValue,
  isSame,
  type SlotMode,
  type SlotText,
  type Span,
  spanForField,
  spanOfChip,
  spliced,
  textOfValue,
  valueOfText,
} from './slot-text.ts';
import { ExampleValue, TypeSwitch } from './SlotAside.tsx';
import { SlotChips } from './SlotChips.tsx';
import { useFieldSearch } from './use-field-search.ts';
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
  /** An empty field counts as missing here, unless its chip allows it. */
  readonly isUrl?: boolean | undefined;
  /** The chips for which its value stands in. */
  readonly holders?: readonly Chip[] | undefined;
  /** It is too narrow to show the example's value beside its chip. */
  readonly isNarrow?: boolean | undefined;
  /** Enter makes a new line, and not only Shift+Enter. */
  readonly isMultiline?: boolean | undefined;
  /** The example fails here. */
  readonly isAtFault?: boolean | undefined;
  readonly autoFocus?: boolean | undefined;
  /** The rows that a dropped or clicked field makes with the slot's own, unless it replaces that. */
  readonly rowsWith?: ((chip: Chip) => FormValue | undefined) | undefined;
  readonly takes?: ((chip: Chip) => boolean) | undefined;
  readonly onChange: (value: FormValue, isTyped: boolean) => void;
  /** Gets the value that a drop would make, and nothing once the field has left. */
  readonly onTry?: ((value: FormValue | undefined) => void) | undefined;
  readonly onEnter?: (() => void) | undefined;
}

const hasRows = (value: FormValue): boolean => layoutOf(value) !== 'one';

export function Slot(props: SlotProps) {
  const { card, label, value, mode, isBare = false, takes, onChange, onTry } = props;
  const { offer, about } = useCardFields(card);
  const frame = useRef<HTMLDivElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const { slot, editor, show, settle } = useSlotText(box, value, mode);
  const { text, chips } = slot;
  const [whole, end]: [Span, Span] = [
    [0, text.length],
    [text.length, text.length],
  ];
  const [chosen, setChosen] = useState<number>();
  const [landing, setLanding] = useState<{ readonly span: Span; readonly caret: Point }>();
  /** The selection as it was when the focus left. */
  const left = useRef<Span>(undefined);
  const isPressed = useRef(false);
  const id = useId();
  const nameOf = (chip: Chip): string => about(chip).name;

  function change(next: SlotText, caret: number | undefined, isTyped: boolean) {
    const made = show(next, caret);
    // Typed JSON becomes rows only when it is left, so that the focus stays here.
    if (isSame(made, value) || (isTyped && hasRows(made))) return;
    if (isTyped && typeof made === 'string') forgetSample(made);
    onChange(made, isTyped);
  }

  /** A list can stand in a text only as lines. */
  function inProse(chip: Chip, [from, to]: Span): Chip {
    const isProse = props.isMultiline === true || (mode === 'value' && to - from < text.length);
    const isList = isFieldChip(chip) && Array.isArray(about(chip).value);
    return isProse && isList ? { ...chip, as: 'lines' } : chip;
  }

  function put(field: Chip, span: Span) {
    const chip = isBare ? field : inProse(offer(field, props.holders), span);
    search.close();
    change(spliced(slot, span, chip), span[0] + 1, false);
    if (isFieldChip(chip) && isEmpty(chip.else ?? null)) setChosen(chipsBefore(text, span[0]));
  }

  function take(field: Chip, span: Span) {
    const rows = props.rowsWith?.(offer(field));
    if (rows === undefined) put(field, span);
    else onChange(rows, false);
  }

  function insert(added: string, span: Span, isTyped: boolean) {
    search.close();
    change(spliced(slot, span, added), span[0] + added.length, isTyped);
  }

  function remove(at: number) {
    setChosen(undefined);
    insert('', spanOfChip(text, at), false);
  }

  const search = useFieldSearch({
    ...{ card, text, mode, takes },
    onPick: (chip, span) =>
      put(chip, mode === 'field' || isOneValue(spliced(slot, span).text) ? whole : span),
  });

  const spanFor = (chip: Chip, targetSpan: Span): Span =>
    spanForField(slot, mode, targetSpan, chip, typeof value === 'string' && isSample(value));

  function spanUnder(chip: Chip, point: Point): Span {
    const hit = editor.spanAt(point);
    const offset = endOfWord(text, hit[0]);
    return spanFor(chip, hit[0] === hit[1] ? [offset, offset] : hit);
  }

  const drop = useFieldDrop({
    takes,
    onDrop: (chip, point) => take(chip, spanUnder(chip, point)),
    onOver(chip, point) {
      const span = point && spanUnder(chip, point);
      if (isSame(span, landing?.span) || !frame.current) return;
      setLanding(span && { span, caret: editor.caretPlace(span[0], frame.current) });
      onTry?.(span && (props.rowsWith?.(chip) ?? valueOfText(spliced(slot, span, chip), mode)));
    },
  });
  useLayoutEffect(() => {
    if (frame.current === null) return;
    drop.ref(frame.current);
    takeClickedFields(frame.current, (chip) => {
      const isFocused = editor.isField(document.activeElement);
      const targetSpan = (isFocused ? editor.selection() : left.current) ?? end;
      if (takes?.(chip) !== false)
        take(chip, spanFor(chip, targetSpan[1] > text.length ? end : targetSpan));
    });
  });
  useAskedRow(props.row, () => editor.focus());
  useEffect(() => {
    if (props.autoFocus === true && text === '') editor.focus();
    // eslint-disable-next-line react/exhaustive-deps -- only the first focus
  }, []);

  function readInput({ content, caret, inserted, isReplacingAll }: SlotInput) {
    search.follow(content.text, caret, inserted.normalize('NFKC') === '{');
    const isQuoted = slot.isQuoted && content.text !== '' && !isReplacingAll;
    change({ ...content, isQuoted }, undefined, true);
  }

  function copy(clipboard: DataTransfer, isCut: boolean) {
    const span = editor.selection();
    if (span[0] === span[1]) return;
    copySpan(clipboard, slot, span, nameOf);
    if (isCut) insert('', span, false);
  }

  function paste(clipboard: DataTransfer) {
    const pasted = pasteInto(clipboard, slot, editor.selection(), { ...props, nameOf });
    const made = valueOfText(pasted.slot, mode);
    search.close();
    if (!hasRows(made)) return change(pasted.slot, pasted.caret, false);
    noteSamples(made);
    onChange(made, false);
  }

  function enter({ target }: FocusEvent) {
    setTargetSlot(frame.current);
    if (editor.isField(target) && !isPressed.current)
      editor.select(text === CHIP || isOneValue(text) ? whole : end);
  }

  function leave() {
    const made = valueOfText(slot, mode);
    left.current = isSame(textOfValue(made, mode), slot) ? editor.selection() : undefined;
    isPressed.current = false;
    search.close();
    if (hasRows(made) && !isSame(made, value)) onChange(made, false);
    settle();
    endTyping();
  }

  function pressEnter(withShift: boolean) {
    if (props.isMultiline === true || (withShift && mode === 'value'))
      insert('\n', editor.selection(), true);
    else if (props.onEnter !== undefined) props.onEnter();
    else if (text === CHIP) setChosen(0);
    else leave();
  }

  /** Undo in a slot is the document's, so that typing and all other edits share one history. */
  function pressHistoryKey(event: KeyboardEvent): boolean {
    const command = historyCommandOf(event);
    if (command === undefined) return false;
    search.close();
    (command === 'undo' ? undoGesture : redoGesture)();
    return true;
  }

  /** Returns whether the key was handled, so that neither the editor nor the page gets it. */
  function press(event: KeyboardEvent): boolean {
    const { key, shiftKey, ctrlKey, metaKey, isComposing } = event;
    if (isComposing) return false;
    if (pressHistoryKey(event) || search.press(key)) return true;
    if (key === 'Enter' && !ctrlKey && !metaKey) pressEnter(shiftKey);
    // In an empty text, this removes the quotes.
    else if (key === 'Backspace' && text === '') insert('', whole, true);
    else return false;
    return true;
  }

  useLayoutEffect(() => {
    editor.setAttributes({
      role: search.isOpen ? 'combobox' : 'textbox',
      dir: 'auto',
      'aria-label': label,
      'aria-multiline': `${props.isMultiline === true}`,
      ...(props.isAtFault !== undefined && { 'aria-invalid': `${props.isAtFault}` }),
      ...(search.isOpen && { 'aria-expanded': 'true', 'aria-controls': id }),
      ...(search.active >= 0 && { 'aria-activedescendant': `${id}-${search.active}` }),
    });
    editor.listen({
      // Without the flush, the next keystroke could build on the text before this one.
      onInput: (input) => flushSync(() => readInput(input)),
      onKeyDown(event) {
        const isHandled = press(event);
        if (isHandled) event.stopPropagation();
        return isHandled;
      },
      onCopy: copy,
      onPaste: paste,
    });
  });

  const holders = [...(props.holders ?? []), ...chips.filter((_, at) => at === chosen)];
  const standInSlot = (standIn: FormValue, onStandIn: SlotProps['onChange']) => (
    <Slot
      card={card}
      label="Or else"
      mode="value"
      placeholder="A value"
      holders={holders}
      isUrl={props.isUrl}
      autoFocus
      value={standIn}
      onChange={onStandIn}
      onEnter={() => setChosen(undefined)}
    />
  );

  // A stored number beyond 2^53 stays a number until it is edited, although typing it makes a string.
  const made = isSame(textOfValue(value, mode), slot) ? value : valueOfText(slot, mode);
  const isText = mode === 'value' && (typeof made === 'string' || shapeOf(made).kind === 'text');
  const [only, open] = [text === CHIP && !isText ? chips[0] : undefined, chips[chosen ?? -1]];
  const isJoined = drop.isOver && drop.dragged && props.rowsWith?.(drop.dragged) !== undefined;
  const isReplaced = isJoined !== true && text !== '' && isSame(landing?.span, whole);
  const isInserted = landing !== undefined && landing.span[0] === landing.span[1];
  return (
    <div
      ref={frame}
      className={styles['slot']}
      data-slot={label}
      data-empty={isEmpty(made) && props.isOptional !== true}
      data-fault={props.isAtFault === true && !isEmpty(made)}
      data-drop={drop.isOver ? (isReplaced ? 'replaces' : 'inserts') : undefined}
      data-multiline={props.isMultiline}
      data-narrow={props.isNarrow}
      onMouseDown={(event) => {
        if (!(event.target instanceof Element && event.target.matches('[data-slot] > small')))
          return;
        event.preventDefault();
        editor.focus();
      }}
    >
      <div
        ref={box}
        className={styles['text']}
        data-placeholder={
          props.placeholder ?? (mode === 'field' ? 'A field' : 'A value or a field')
        }
        data-blank={text === ''}
        data-leads={text.startsWith(CHIP) && !isText}
        data-quoted={isText && (slot.isQuoted || !text.startsWith('"'))}
        onPointerDown={() => (isPressed.current = true)}
        onFocus={enter}
        onBlur={leave}
      />
      <span
        style={{ display: 'contents' }}
        onFocus={() => setTargetSlot(frame.current)}
        onKeyDown={(event) => {
          if (pressHistoryKey(event.nativeEvent)) event.preventDefault();
        }}
      >
        <SlotChips
          {...{ card, chips }}
          hostOf={(index) => editor.hostOf(index)}
          replaced={
            landing && !isInserted && isJoined !== true
              ? chipsBefore(text, landing.span[0])
              : undefined
          }
          onOpen={setChosen}
          onRemove={remove}
        />
      </span>
      {isReplaced && <em>replaces it</em>}
      {isJoined === true && <em>makes two rows</em>}
      {!drop.isOver && only !== undefined && props.isNarrow !== true && (
        <ExampleValue card={card} chip={only} />
      )}
      {mode === 'value' && (
        <TypeSwitch
          slot={slot}
          onSwitch={() => change({ ...slot, isQuoted: !slot.isQuoted }, text.length, false)}
        />
      )}
      {isInserted && text !== '' && (
        <span className={styles['caret']} style={{ left: landing.caret.x, top: landing.caret.y }} />
      )}
      {search.isOpen && (
        <FieldSearch
          id={id}
          card={card}
          anchor={frame}
          found={search.found}
          active={search.active}
          onPick={search.pick}
        />
      )}
      {open !== undefined && chosen !== undefined && (
        <ChipChoices
          card={card}
          chip={open}
          anchor={frame}
          isBare={isBare}
          isUrl={props.isUrl === true}
          onChange={(chip, isTyped) =>
            change({ ...slot, chips: chips.with(chosen, chip) }, undefined, isTyped)
          }
          onRemove={() => remove(chosen)}
          onClose={() => setChosen(undefined)}
          holders={holders}
          slotFor={standInSlot}
        />
      )}
    </div>
  );
}
