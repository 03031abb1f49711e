/** A button with its menu, for the lessons and the editor's first script. It needs no library. */
import {
  type ComponentProps,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useId,
  useRef,
} from 'react';
import styles from './Menu.module.css';

/** Moves the focus with the arrows, and keeps all keys from the page's shortcuts. */
function walkItems(event: KeyboardEvent<HTMLElement>): void {
  event.stopPropagation();
  if (event.key === 'Tab') event.currentTarget.hidePopover();
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const at = buttons.findIndex((button) => button === event.target);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  buttons.at(to % buttons.length)?.focus();
}

interface NativeMenuProps extends ComponentProps<'button'> {
  /** The name of the menu. */
  readonly label: string;
  /** The content of the button. */
  readonly buttonContent: ReactNode;
  /** Buttons with the role `menuitem` or `menuitemradio`. */
  readonly children: ReactNode;
}

export function NativeMenu({ label, buttonContent, children, ...button }: NativeMenuProps) {
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  // The menu opens towards the middle of the window.
  const place = ({ currentTarget }: MouseEvent) => {
    const { top, bottom, left, right } = currentTarget.getBoundingClientRect();
    const isLeft = left + right < innerWidth;
    const isHigh = top + bottom < innerHeight;
    const inset = [
      isHigh && bottom + 4,
      !isLeft && innerWidth - right,
      !isHigh && innerHeight - top + 4,
      isLeft && left,
    ].map((side) => (side === false ? 'auto' : `${side}px`));
    menu.current?.style.setProperty('inset', inset.join(' '));
  };
  const focusItem = () => {
    const itemOf = (kind: string) =>
      menu.current?.querySelector<HTMLElement>(`:popover-open > ${kind}`);
    if (menu.current?.matches(':popover-open') === true)
      (itemOf('[aria-checked="true"]') ?? itemOf('button'))?.focus();
  };
  return (
    <>
      <button type="button" {...button} aria-haspopup="menu" popoverTarget={id} onClick={place}>
        {buttonContent}
      </button>
      <div
        id={id}
        ref={menu}
        popover="auto"
        role="menu"
        aria-label={label}
        tabIndex={-1}
        className={`${styles['popover']} ${styles['menu']}`}
        onToggle={focusItem}
        onKeyDown={walkItems}
        onClickCapture={({ currentTarget }) => currentTarget.hidePopover()}
      >
        {children}
      </div>
    </>
  );
}
