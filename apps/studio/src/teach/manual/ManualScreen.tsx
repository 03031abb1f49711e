/** A page of the manual. It comes with the studio, so it needs no internet. */
import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef } from 'react';
import { Link } from 'wouter';
import { navigate, useLocationProperty } from 'wouter/use-browser-location';
import { manualAddress } from '../../base/address/addresses.ts';
import { inThisSpace } from '../../base/address/space-address.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { Page } from '../../base/page/Page.tsx';
import { ALL_PAGES, AllPages, FolderPages } from './AllPages.tsx';
import { Contents } from './Contents.tsx';
import { folders, pageTexts, pictureUrls } from './manual-files.ts';
import { fileOfPage } from './parse-page.ts';
import { type ManualFiles, type RenderedPage, renderPage } from './render-page.ts';
import { Search } from './Search.tsx';
import frame from '../../base/page/Page.module.css';
import styles from './Manual.module.css';

const files: ManualFiles = {
  hasPage: (file) => pageTexts.has(file),
  pictureUrl: (file) => pictureUrls.get(file),
  hrefOf: (page) => inThisSpace(manualAddress(page)),
};

function renderedOf(page: string): RenderedPage | undefined {
  const file = fileOfPage(page);
  const text = pageTexts.get(file);
  return text === undefined ? undefined : renderPage(file, text, files);
}

/** Follows a link to another page of the manual without loading the studio again. */
function followInPage(event: MouseEvent): void {
  const href = event.target instanceof Element && event.target.closest('a')?.getAttribute('href');
  const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
  if (typeof href !== 'string' || !isPlain || !href.startsWith(files.hrefOf(''))) return;
  event.preventDefault();
  navigate(href);
}

function Text({ text }: { readonly text: RenderedPage }) {
  const article = useRef<HTMLElement>(null);
  const hash = useLocationProperty(() => location.hash);
  useEffect(() => {
    const heading =
      hash === ''
        ? null
        : article.current?.querySelector<HTMLElement>(`#${CSS.escape(hash.slice(1))}`);
    if (heading) heading.scrollIntoView();
    else article.current?.closest('main')?.scrollTo(0, 0);
    // A chosen result is gone with its focus. Tab and the arrow keys continue from the heading.
    if (document.activeElement === document.body)
      (heading ?? article.current?.querySelector('h1'))?.focus({ preventScroll: true });
  }, [hash, text]);
  return (
    <article
      ref={article}
      className={styles['text']}
      onClickCapture={followInPage}
      // The parser escapes all HTML of the manual's own pages.
      dangerouslySetInnerHTML={{ __html: text.html }}
    />
  );
}

function NoPage() {
  return (
    <div className={frame['empty']}>
      <h1 className="visually-hidden">Manual</h1>
      The manual has no such page. See <Link href={manualAddress(ALL_PAGES)}>all pages</Link>.
    </div>
  );
}

/** The title and the content at an address. */
function contentOf(page: string, text: RenderedPage | undefined): readonly [string, ReactNode] {
  if (text !== undefined) return [text.title, <Text key="text" text={text} />];
  if (page === ALL_PAGES) return ['All pages', <AllPages key="all" />];
  const folder = folders.find(({ name }) => page === name || page === `${name}/`);
  if (folder !== undefined) return [folder.title, <FolderPages key="folder" folder={folder} />];
  return ['Manual', <NoPage key="none" />];
}

export function ManualScreen({ page }: { readonly page: string }) {
  const text = useMemo(() => renderedOf(page), [page]);
  const isSearching = (useAddressQuery()['q'] ?? '').trim() !== '';
  const [title, content] = contentOf(page, text);
  return (
    <Page title={title} section="Manual" hasOwnHeading>
      <div className={styles['manual']}>
        <Search>{content}</Search>
        <Contents shown={isSearching ? undefined : page} sections={text?.sections ?? []} />
      </div>
    </Page>
  );
}
