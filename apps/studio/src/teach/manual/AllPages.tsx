/** The lists of the manual's pages: all by folder, and those of one folder. */
import { useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { manualAddress } from '../../base/address/addresses.ts';
import type { Folder, ListedPage } from './folders.ts';
import { folders } from './manual-files.ts';
import styles from './Manual.module.css';

/** The list's place in the address. No file has this name. */
export const ALL_PAGES = 'pages';

function Titles({ listed }: { readonly listed: readonly ListedPage[] }) {
  return (
    <ul className={styles['pages']}>
      {listed.map(({ page, title }) => (
        <li key={page}>
          <Link href={manualAddress(page)}>{title}</Link>
        </li>
      ))}
    </ul>
  );
}

export function FolderPages({ folder }: { readonly folder: Folder }) {
  return (
    <article className={styles['text']}>
      <h1>{folder.title}</h1>
      <p>{folder.reader}:</p>
      <Titles listed={folder.pages} />
    </article>
  );
}

export function AllPages() {
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    article.current?.closest('main')?.scrollTo(0, 0);
  }, []);
  return (
    <article ref={article} className={styles['text']}>
      <h1>All pages</h1>
      {folders.map(({ name, title, reader, pages }) => (
        <section key={name}>
          <h2>{title}</h2>
          <p>{reader}:</p>
          <Titles listed={pages} />
        </section>
      ))}
    </article>
  );
}
