/** The manual's folders beside the text, with the present page's folder open. A narrow screen folds them. */
import { ChevronRight } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { manualAddress } from '../../base/address/addresses.ts';
import { withBase } from '../../base/address/base-path.ts';
import { ALL_PAGES } from './AllPages.tsx';
import type { ListedPage } from './folders.ts';
import { folders, release } from './manual-files.ts';
import { CONTENTS_PAGE, FRONT_PAGE, folderOf } from './parse-page.ts';
import type { RenderedPage } from './render-page.ts';
import styles from './Contents.module.css';

interface ContentsProps {
  /** The page on screen; `undefined` while search results are. */
  readonly shown: string | undefined;
  readonly sections: RenderedPage['sections'];
}

export function Contents({ shown, sections }: ContentsProps) {
  const [isOpen, setOpen] = useState(false);
  const nav = useRef<HTMLElement>(null);
  useEffect(() => {
    // `scrollIntoView` would also move the text away from the heading that the address names.
    const list = nav.current;
    const link = list?.querySelector<HTMLElement>('[aria-current]');
    if (list && link && shown !== undefined)
      list.scrollTop = link.offsetTop - list.clientHeight / 3;
  }, [shown]);

  const close = () => setOpen(false);
  const entryOf = ({ page, title }: ListedPage) => (
    <li key={page}>
      <Link
        href={manualAddress(page)}
        aria-current={page === shown ? 'page' : undefined}
        onClick={close}
      >
        {title}
      </Link>
      {page === shown && sections.length > 0 && (
        <ul aria-label="On this page" className={styles['sections']}>
          {sections.map((section) => (
            <li key={section.id}>
              <Link href={`${manualAddress(page)}#${section.id}`} onClick={close}>
                {section.title}
              </Link>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
  const present = folders.find(
    ({ name, pages }) => name === folderOf(shown ?? '') || pages.some(({ page }) => page === shown),
  );

  return (
    <nav ref={nav} aria-label="Manual" className={styles['contents']}>
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <ChevronRight size={14} aria-hidden />
        Contents
        {present && <span>{present.title}</span>}
      </button>
      <ul className={styles['entries']}>
        {entryOf({ page: FRONT_PAGE, title: 'Where to begin' })}
        {entryOf({ page: CONTENTS_PAGE, title: 'Find your task' })}
        {folders.map((folder) => (
          <li key={folder.name}>
            <details open={folder === present}>
              <summary title={folder.reader}>
                <ChevronRight size={14} aria-hidden />
                {folder.title}
              </summary>
              <ul className={styles['pages']}>{folder.pages.map(entryOf)}</ul>
            </details>
          </li>
        ))}
        {entryOf({ page: ALL_PAGES, title: 'All pages' })}
        <li>
          <a href={withBase('/docs')}>Routes of the API</a>
        </li>
        <li className={styles['release']}>Stormglass {release}</li>
      </ul>
    </nav>
  );
}
