/** The list of the manual's pages, by title. */
import { useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { manualAddress } from '../../base/address/addresses.ts';
import { pageTexts } from './manual-files.ts';
import { isDecision, pageOfFile, parsePage, plainText } from './parse-page.ts';
import styles from './Manual.module.css';

/** The list's place in the address. No file has this name. */
export const ALL_PAGES = 'pages';

const collator = new Intl.Collator('en', { numeric: true });
const withoutArticle = (title: string): string => title.replace(/^(?:The|An?) /u, '');

const pages = Array.from(pageTexts, ([file, text]) => ({
  page: pageOfFile(file),
  title: plainText(parsePage(/^# .*/mu.exec(text)?.[0] ?? file)[1]),
})).toSorted((a, b) => collator.compare(withoutArticle(a.title), withoutArticle(b.title)));

function Titles({ listed }: { readonly listed: typeof pages }) {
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

export function AllPages() {
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    article.current?.closest('main')?.scrollTo(0, 0);
  }, []);
  return (
    <article ref={article} className={styles['text']}>
      <h1>All pages</h1>
      <Titles listed={pages.filter(({ page }) => !isDecision(page))} />
      <h2>Decision records</h2>
      <Titles listed={pages.filter(({ page }) => isDecision(page))} />
    </article>
  );
}
