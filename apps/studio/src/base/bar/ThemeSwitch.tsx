/** The theme button and its menu. They need no library, since the lessons have them too. */
import { Check, Monitor, Moon, Sun } from 'lucide-react';
import { type KeyboardEvent, type MouseEvent, useId, useRef } from 'react';
import { chooseTheme, useTheme, useThemeChoice } from '../design/theme.ts';
import buttonStyles from '../ui/Button.module.css';
import styles from '../ui/Menu.module.css';

const items = [
  { choice: 'system', title: 'As the system', Icon: Monitor },
  { choice: 'light', title: 'Light', Icon: Sun },
  { choice: 'dark', title: 'Dark', Icon: Moon },
] as const;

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

export function ThemeSwitch() {
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  const chosen = useThemeChoice();
  const ThemeIcon = useTheme() === 'dark' ? Moon : Sun;
  const placeMenu = ({ currentTarget }: MouseEvent) => {
    const { bottom, right } = currentTarget.getBoundingClientRect();
    menu.current?.style.setProperty('inset', `${bottom + 4}px ${innerWidth - right}px auto auto`);
  };
  const focusChosen = () =>
    menu.current?.querySelector<HTMLElement>(':popover-open > [aria-checked="true"]')?.focus();
  return (
    <>
      <button
        type="button"
        className={buttonStyles['icon']}
        aria-label="Theme"
        aria-haspopup="menu"
        title="Theme"
        data-testid="theme"
        popoverTarget={id}
        onClick={placeMenu}
      >
        <ThemeIcon size={16} aria-hidden />
      </button>
      <div
        id={id}
        ref={menu}
        popover="auto"
        role="menu"
        aria-label="Theme"
        tabIndex={-1}
        className={`${styles['popover']} ${styles['menu']}`}
        onToggle={focusChosen}
        onKeyDown={walkItems}
      >
        {items.map(({ choice, title, Icon }) => (
          <button
            key={choice}
            type="button"
            role="menuitemradio"
            aria-checked={choice === chosen}
            className={styles['item']}
            popoverTarget={id}
            onClick={() => chooseTheme(choice)}
          >
            <Icon size={16} aria-hidden />
            <span className={styles['title']}>{title}</span>
            {choice === chosen && <Check size={14} aria-hidden className={styles['check']} />}
          </button>
        ))}
      </div>
    </>
  );
}
