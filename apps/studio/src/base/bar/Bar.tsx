/**
 * The top bar of every page, in one row. It shows the product's sections, or folds them into a menu to make
 * room for what is open. It needs no library, since the lessons have it too.
 */
import { ChevronDown } from 'lucide-react';
import { type ComponentType, type MouseEvent, type ReactNode, useId } from 'react';
import type { Section } from './sections.ts';
import { StormGlass } from '../ui/StormGlass.tsx';
import styles from './Bar.module.css';

export interface BarLinkProps {
  readonly href: string;
  readonly className?: string;
  readonly 'aria-label'?: string;
  readonly 'aria-current'?: 'page' | 'true' | undefined;
  readonly children: ReactNode;
}

interface BarProps {
  /** Empty for a page that stands alone. Its logo then leads nowhere. */
  readonly sections: readonly Section[];
  readonly current?: Section['title'] | undefined;
  /** Each page has its own way to follow a link. */
  readonly Link: ComponentType<BarLinkProps>;
  /** Stands after the sections, if they are folded for a title. */
  readonly menu?: ReactNode;
  /** Stands after the logo, and applies to all that follows. */
  readonly scope?: ReactNode;
  /** The name of what is open. */
  readonly title?: ReactNode;
  /** Its tabs. */
  readonly children?: ReactNode;
  readonly tools?: ReactNode;
  /** The page's own buttons, at the end. */
  readonly actions?: ReactNode;
}

const wordmark = (
  <>
    <StormGlass size={26} />
    <span>Stormglass</span>
  </>
);

/** The bar of a page with one task, from which no link leads away. */
export function LogoBar() {
  return (
    <header className={styles['bar']}>
      <span className={styles['wordmark']}>{wordmark}</span>
    </header>
  );
}

/** A click closes the menu, unless it opens another. */
function closeMenu({ currentTarget, target }: MouseEvent<HTMLElement>): void {
  const isOpener = target instanceof Element && target.closest('[popovertarget]') !== null;
  if (!isOpener && currentTarget.matches(':popover-open')) currentTarget.hidePopover();
}

export function Bar(props: BarProps) {
  const { sections, current, Link, title } = props;
  const id = useId();
  const isFolded = title !== undefined;
  return (
    <header className={styles['bar']} data-region data-folded={isFolded}>
      {sections.length === 0 ? (
        <span className={styles['wordmark']}>{wordmark}</span>
      ) : (
        <>
          <button
            type="button"
            className={styles['wordmark']}
            aria-label="Stormglass menu"
            popoverTarget={id}
          >
            {wordmark}
            <ChevronDown size={14} aria-hidden />
          </button>
          {!isFolded && (
            <Link href="/" className={styles['wordmark'] ?? ''} aria-label="Stormglass, start">
              {wordmark}
            </Link>
          )}
          {props.scope}
          <nav
            id={id}
            popover="auto"
            aria-label="Sections"
            className={styles['sections']}
            onClickCapture={closeMenu}
          >
            {sections.map(({ title: name, href }) => (
              <Link
                key={name}
                href={href}
                aria-current={name === current ? (isFolded ? 'true' : 'page') : undefined}
              >
                {name}
              </Link>
            ))}
            {isFolded && props.menu}
          </nav>
        </>
      )}
      {isFolded && (
        <>
          <div className={styles['title']}>{title}</div>
          <div className={styles['detail']} data-bar-detail>
            {props.children}
          </div>
        </>
      )}
      <div className={styles['tools']}>{props.tools}</div>
      <div className={styles['actions']} data-bar-detail>
        {props.actions}
      </div>
    </header>
  );
}

/** The class of a row of tabs. The current one has `aria-current` or `aria-pressed`. */
export const barTabs = styles['tabs'];
