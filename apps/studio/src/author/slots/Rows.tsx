/** The rows of an object, a list or the headers. A row has a slot, or rows of its own. */
import { Ellipsis } from 'lucide-react';
import { type CSSProperties, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import {
  type Chip,
  chipsOf,
  EMPTY,
  type FormValue,
  type Row,
  rowsValue,
  shapeOf,
} from '../../base/document/form-values.ts';
import type { SlotPath } from '../../base/document/forms.ts';
import { endTyping } from '../../base/document/typed-gesture.ts';
import { Menu } from '../../base/ui/Menu.tsx';
import { AddButton } from '../panel-parts/parts.tsx';
import { setTargetSlot, takeClickedFields } from './target-slot.ts';
import { useCardFields } from './card-fields.ts';
import { useFieldDrop } from '../example/field-drag.ts';
import { type Edit, FormSlot, type How, useFilling } from './FormSlot.tsx';
import {
  laidOut,
  layoutOf,
  rowNameOf,
  rowsOf,
  unusedName,
  withAdded,
} from '../drawing/row-edits.ts';
import styles from './Rows.module.css';

interface RowsProps {
  /** Such as `Body` or `Body, lines, 1`. */
  readonly label: string;
  readonly at: SlotPath;
  readonly value: FormValue | undefined;
  /** Each row is a text, and none has rows. */
  readonly isHeaders?: boolean;
  readonly onEdit: Edit;
}

const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]*$/u;

export const LAYOUTS = [
  { id: 'one', title: 'One value' },
  { id: 'rows', title: 'An object', hint: 'Rows with names' },
  { id: 'list', title: 'A list' },
] as const;

export function useRowNamer(): (chip: Chip) => string {
  const { about } = useCardFields(useFilling().card);
  return (chip) => rowNameOf(chip, about(chip).name);
}

interface RowTargetProps extends RowsProps {
  /** Gets the button that adds a row. */
  readonly children: (button: ReactNode) => ReactNode;
}

/** A field that is dropped on it, outside any slot, becomes a new row. */
export function RowTarget({ label, value, isHeaders = false, onEdit, children }: RowTargetProps) {
  const { card, takes, endTrial } = useFilling();
  const [{ offer }, nameOf] = [useCardFields(card), useRowNamer()];
  const box = useRef<HTMLDivElement>(null);
  const isTried = useRef(false);
  const [added, setAdded] = useState(0);
  function add(chip: Chip, how?: How) {
    const isFirstSecret =
      isHeaders &&
      '$secret' in chip &&
      rowsOf(value).every(([name]) => !/^authorization$/iu.test(name));
    const bearer: Row = ['Authorization', { $text: ['Bearer ', chip] }];
    onEdit(
      isFirstSecret ? rowsValue([...rowsOf(value), bearer]) : withAdded(value, chip, nameOf),
      how,
    );
  }
  const drop = useFieldDrop({
    takes,
    onDrop(chip) {
      setTargetSlot(box.current);
      add(offer(chip));
    },
    onOver(chip, point) {
      if (point === undefined) endTrial();
      else if (!isTried.current) add(chip, 'tried');
      isTried.current = point !== undefined;
    },
  });
  useLayoutEffect(() => {
    if (box.current === null) return;
    drop.ref(box.current);
    takeClickedFields(box.current, (chip) => add(offer(chip)));
  });
  useLayoutEffect(() => {
    const row = box.current?.querySelector('[data-rows]')?.lastElementChild;
    if (added > 0) row?.querySelector<HTMLElement>('input, [role="textbox"]')?.focus();
  }, [added]);
  const shape = shapeOf(value ?? EMPTY);
  const noun = isHeaders ? 'Header' : shape.kind === 'list' ? 'Item' : 'Row';
  const last = shape.kind === 'list' ? rowsOf(shape.items.at(-1)) : [];
  const fresh = last.length === 0 ? EMPTY : rowsValue(last.map(([name]) => [name, EMPTY]));
  const button = (
    <span className={styles['add']} data-drop={drop.isOver ? 'over' : drop.dragged && 'takes'}>
      <AddButton
        aria-label={`Add: ${noun}${isHeaders ? '' : ` of ${label}`}`}
        onPress={() => {
          onEdit(withAdded(value, fresh, nameOf));
          setAdded(added + 1);
        }}
      >
        {noun}
      </AddButton>
    </span>
  );
  return (
    <div
      ref={box}
      className={styles['target']}
      data-takes-rows={isHeaders ? undefined : label}
      data-over={drop.isOver}
      data-dragging={drop.dragged !== undefined}
    >
      {children(button)}
    </div>
  );
}

export const NoRows = ({ children }: { readonly children: string }) => (
  <p className={styles['none']}>{children}</p>
);

interface RowNameProps {
  readonly label: string;
  readonly name: string;
  readonly placeholder: string;
  readonly errorOf: (name: string) => string | undefined;
  readonly onRename: (name: string) => void;
  readonly children: ReactNode;
}

function RowName({ label, name, placeholder, errorOf, onRename, children }: RowNameProps) {
  const [typed, setTyped] = useState<string>();
  const error = typed === undefined ? undefined : errorOf(typed.trim());
  const slotBeside = (input: Element) => input.closest('[data-row]')?.querySelector('[data-slot]');
  return (
    <>
      <span className={styles['name']} data-empty={name === ''}>
        <input
          aria-label={label}
          aria-invalid={error !== undefined}
          placeholder={placeholder}
          title={name}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={typed ?? name}
          onFocus={({ currentTarget }) => setTargetSlot(slotBeside(currentTarget))}
          onChange={({ target: { value } }) => {
            // An object sorts such names first, so the row would move while it is typed.
            const isKept = errorOf(value.trim()) === undefined && !/^\d+$/u.test(value.trim());
            setTyped(isKept && value === value.trim() ? undefined : value);
            if (isKept) onRename(value.trim());
          }}
          onKeyDown={({ key, currentTarget }) => {
            if (key !== 'Enter') return;
            const next = slotBeside(currentTarget)?.querySelector<HTMLElement>('[role="textbox"]');
            requestAnimationFrame(() => next?.focus());
          }}
          onBlur={() => {
            if (typed !== undefined && error === undefined) onRename(typed.trim());
            setTyped(undefined);
            endTyping();
          }}
        />
      </span>
      {children}
      {error !== undefined && (
        <p role="alert" className={styles['error']}>
          {error}
        </p>
      )}
    </>
  );
}

export function Rows({ label, at, value, isHeaders = false, onEdit }: RowsProps) {
  const nameOf = useRowNamer();
  const box = useRef<HTMLDivElement>(null);
  const shape = shapeOf(value ?? EMPTY);
  const isList = shape.kind === 'list';
  const rows = isList ? shape.items.map((item, index): Row => [`${index}`, item]) : rowsOf(value);
  const change = (next: readonly Row[], how?: How) =>
    onEdit(isList ? next.map(([, one]) => one) : rowsValue(next), how);
  const fold = (name: string) => (isHeaders ? name.toLowerCase() : name);
  const width = Math.max(6, ...rows.map(([name]) => name.length || (isHeaders ? 13 : 0)));
  if (rows.length === 0) return null;

  function rowOf([name, rowValue]: Row, index: number) {
    const own = { at: [...at, name], label: `${label}, ${isList ? index + 1 : name || 'new row'}` };
    const edit: Edit = (next, how) => {
      const [chip] =
        name === '' && chipsOf(rowValue).length === 0 && !isHeaders ? chipsOf(next) : [];
      change(rows.with(index, [chip ? unusedName(rows, nameOf(chip)) : name, next]), how);
    };
    const layout = layoutOf(rowValue);
    const others = LAYOUTS.filter(({ id }) => !isHeaders && id !== layout);
    const menu = (
      <Menu
        label={`Choices of ${own.label}`}
        items={[...others, { id: 'remove', title: 'Remove' }]}
        onChoose={(id) => {
          if (id !== 'remove') return edit(laidOut(rowValue, id, nameOf));
          const add = box.current
            ?.closest('[data-over]')
            ?.querySelector<HTMLElement>('[aria-label^="Add:"]');
          change(rows.toSpliced(index, 1));
          requestAnimationFrame(() => add?.focus());
        }}
      >
        <AriaButton aria-label={`Choices of ${own.label}`} className={styles['more'] ?? ''}>
          {isList && <span>{index + 1}</span>}
          <Ellipsis size={14} aria-hidden />
        </AriaButton>
      </Menu>
    );
    const named = (content: ReactNode) => (
      <div data-row className={styles[isList ? 'item' : 'row']} data-holds={layout}>
        {isList ? (
          content
        ) : (
          <RowName
            label={`Name of row ${index + 1} of ${label}`}
            name={name}
            placeholder={isHeaders ? 'Header' : 'name'}
            errorOf={(typed) => {
              if (isHeaders ? !HEADER_NAME.test(typed) : typed === '__proto__')
                return `A ${isHeaders ? 'header' : 'row'} cannot be called ${typed}.`;
              const isTaken = rows.some(
                ([other], place) => place !== index && fold(other) === fold(typed),
              );
              return isTaken ? `Another row is called ${typed || 'nothing'}.` : undefined;
            }}
            onRename={(next) => change(rows.with(index, [next, rowValue]), 'typed')}
          >
            {content}
          </RowName>
        )}
        {menu}
      </div>
    );
    if (layout === 'one')
      return named(
        <FormSlot
          {...own}
          mode={isHeaders ? 'text' : 'value'}
          placeholder={isHeaders ? 'A text, a field or a secret' : undefined}
          value={rowValue}
          onEdit={edit}
        />,
      );
    const inner = <Rows {...own} value={rowValue} onEdit={edit} />;
    return (
      <RowTarget {...own} value={rowValue} onEdit={edit}>
        {(button) =>
          isList ? (
            named(
              <div className={styles['inItem']}>
                {inner}
                {button}
              </div>,
            )
          ) : (
            <>
              {named(
                <span className={styles['holds']}>
                  {layout === 'list' ? 'a list' : 'an object'}
                  {button}
                </span>,
              )}
              <div className={styles['inner']} data-holds={layout}>
                {inner}
              </div>
            </>
          )
        }
      </RowTarget>
    );
  }

  const style: CSSProperties & Record<string, unknown> = { '--name-length': width };
  return (
    <div ref={box} data-rows className={styles['rows']} style={style}>
      {rows.map((row, index) => (
        <div key={index}>{rowOf(row, index)}</div>
      ))}
    </div>
  );
}
