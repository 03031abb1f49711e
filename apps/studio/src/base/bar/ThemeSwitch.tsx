/** The theme button and its menu. They need no library, since the lessons have them too. */
import { Check, Monitor, Moon, Sun } from 'lucide-react';
import { chooseTheme, useTheme, useThemeChoice } from '../design/theme.ts';
import { NativeMenu } from '../ui/NativeMenu.tsx';
import buttonStyles from '../ui/Button.module.css';
import styles from '../ui/Menu.module.css';

const items = [
  { choice: 'system', title: 'As the system', Icon: Monitor },
  { choice: 'light', title: 'Light', Icon: Sun },
  { choice: 'dark', title: 'Dark', Icon: Moon },
] as const;

/** @param isInMenu it is an item of another menu, and shows its name */
export function ThemeSwitch({ isInMenu = false }: { readonly isInMenu?: boolean }) {
  const chosen = useThemeChoice();
  const ThemeIcon = useTheme() === 'dark' ? Moon : Sun;
  return (
    <NativeMenu
      label="Theme"
      className={isInMenu ? styles['item'] : buttonStyles['icon']}
      aria-label="Theme"
      title="Theme"
      data-testid="theme"
      buttonContent={
        <>
          <ThemeIcon size={16} aria-hidden />
          {isInMenu && 'Theme'}
        </>
      }
    >
      {items.map(({ choice, title, Icon }) => (
        <button
          key={choice}
          type="button"
          role="menuitemradio"
          aria-checked={choice === chosen}
          className={styles['item']}
          onClick={() => chooseTheme(choice)}
        >
          <Icon size={16} aria-hidden />
          <span className={styles['title']}>{title}</span>
          {choice === chosen && <Check size={14} aria-hidden className={styles['check']} />}
        </button>
      ))}
    </NativeMenu>
  );
}
