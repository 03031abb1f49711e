/** An item of a `NativeMenu`. */
import type { LucideIcon } from 'lucide-react';
import { Shortcut } from './Shortcut.tsx';
import styles from './Menu.module.css';

interface MenuCommandProps {
  readonly Icon: LucideIcon;
  readonly title: string;
  /** A second line, which says what the command does. */
  readonly hint?: string;
  readonly keys?: string;
  readonly testId?: string;
  readonly onChoose: () => void;
}

export function MenuCommand({ Icon, title, hint, keys, testId, onChoose }: MenuCommandProps) {
  return (
    <button
      type="button"
      role="menuitem"
      className={styles['item']}
      data-testid={testId}
      onClick={onChoose}
    >
      <Icon size={16} aria-hidden />
      <span className={styles['title']}>
        {title} {hint !== undefined && <small>{hint}</small>}
      </span>
      {keys !== undefined && <Shortcut keys={keys} />}
    </button>
  );
}
