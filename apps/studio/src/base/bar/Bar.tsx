/**
 * The top bar of every page: the product's sections, and below them what is open. It needs no library,
 * since the lessons have it too. On a phone it is one line, with the sections in a menu.
 */
import { Menu } from 'lucide-react';
import { type ComponentType, type MouseEvent, type ReactNode, useId } from 'react';
import type { Section } from './sections.ts';
import { StormGlass } from '../ui/StormGlass.tsx';
import styles from './Bar.module.css';
import buttonStyles from '../ui/Button.module.css';

export interface BarLinkProps {
  readonly href: string;
  readonly className?: string;
  readonly 'aria-label'?: string;
  readonly 'aria-current'?: 'page' | 'true' | undefined;
  readonly children: ReactNode;
}

export interface BarProps {
  /** Empty for a page that stands alone. Its logo is then no link. */
  readonly sections: readonly Section[];
  readonly current?: Section['title'] | undefined;
  /** Each page has its own way to follow a link. */
  readonly Link: ComponentType<BarLinkProps>;
  /** Stands before the sections, which it applies to. */
  readonly scope?: ReactNode;
  /** The end of the first level. */
  readonly tools?: ReactNode;
  /** The name of what is open. Without it there is no second level. */
  readonly title?: ReactNode;
  /** The rest of the second level: tabs, then `actions` at its end. */
  readonly children?: ReactNode;
  readonly actions?: ReactNode;
}

export const wordmark = (
  <>
    <StormGlass size={24} />
    <span>Stormglass</span>
  </>
);

/** The bar of a page with one task, from which no link leads away. */
export function LogoBar() {
  return (
    <header className={styles['bar']}>
      <div className={styles['site']}>
        <span className={styles['wordmark']}>{wordmark}</span>
      </div>
    </header>
  );
}

/** A click closes the menu, unless it opens another. */
export function closeMenu({ currentTarget, target }: MouseEvent<HTMLElement>): void {
  const isOpener = target instanceof Element && target.closest('[popovertarget]') !== null;
  if (!isOpener && currentTarget.matches(':popover-open')) currentTarget.hidePopover();
}

export function SectionLinks({ sections, current, Link, title }: BarProps) {
  return sections.map((section) => (
    <Link
      key={section.title}
      href={section.href}
      aria-current={section.title === current ? (title ? 'true' : 'page') : undefined}
    >
      {section.title}
    </Link>
  ));
}

export function Bar(props: BarProps) {
  const { sections, Link, title } = props;
  const menu = useId();
  const isAlone = sections.length === 0;
  return (
    <header className={styles['bar']} data-region>
      <div className={styles['site']}>
        {isAlone ? (
          <span className={styles['wordmark']}>{wordmark}</span>
        ) : (
          <>
            <button
              type="button"
              className={`${buttonStyles['icon']} ${styles['opener']}`}
              aria-label="Menu"
              popoverTarget={menu}
            >
              <Menu size={20} aria-hidden />
            </button>
            <Link href="/" className={styles['wordmark'] ?? ''} aria-label="Stormglass, start">
              {wordmark}
            </Link>
            <nav
              id={menu}
              popover="auto"
              aria-label="Sections"
              className={styles['sections']}
              onClickCapture={closeMenu}
            >
              {props.scope}
              <SectionLinks {...props} />
            </nav>
          </>
        )}
        <div className={styles['tools']}>{props.tools}</div>
      </div>
      {title !== undefined && (
        <div className={styles['subject']}>
          <div className={styles['title']}>{title}</div>
          <div className={styles['detail']} data-bar-detail>
            {props.children}
            <div className={styles['actions']}>{props.actions}</div>
          </div>
        </div>
      )}
    </header>
  );
}

/** The class of a row of tabs on the second level. The current one has `aria-current` or `aria-pressed`. */
export const barTabs = styles['tabs'];
