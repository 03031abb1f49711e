/** The top bar inside a DAG or a function: one row, with the product's sections in a menu. */
import { ChevronDown } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { type BarProps, closeMenu, SectionLinks, wordmark } from '../bar/Bar.tsx';
import menuStyles from '../ui/Menu.module.css';
import styles from './SubjectBar.module.css';

interface SubjectBarProps extends BarProps {
  /** Stands in the menu, after the sections. */
  readonly menu: ReactNode;
}

export function SubjectBar(props: SubjectBarProps) {
  const id = useId();
  return (
    <header className={styles['bar']} data-region>
      <button
        type="button"
        className={styles['opener']}
        aria-label="Stormglass menu"
        popoverTarget={id}
      >
        {wordmark}
        <ChevronDown size={14} aria-hidden />
      </button>
      <nav
        id={id}
        popover="auto"
        aria-label="Sections"
        className={`${menuStyles['popover']} ${menuStyles['menu']} ${styles['sections']}`}
        onClickCapture={closeMenu}
      >
        <SectionLinks {...props} />
        <hr />
        {props.menu}
      </nav>
      {props.scope}
      <div className={styles['title']}>{props.title}</div>
      <div className={styles['detail']} data-bar-detail>
        {props.children}
      </div>
      <div className={styles['tools']}>{props.tools}</div>
      <div className={styles['actions']} data-bar-detail>
        {props.actions}
      </div>
    </header>
  );
}
