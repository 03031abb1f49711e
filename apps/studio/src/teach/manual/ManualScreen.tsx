/** A page of the manual. It comes with the studio, so it needs no internet. */
import { type MouseEvent, use, useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { navigate, useLocationProperty } from 'wouter/use-browser-location';
import { manualAddress } from '../../base/address/addresses.ts';
import { withBase } from '../../base/address/base-path.ts';
import { inThisSpace } from '../../base/address/space-address.ts';
import { Page } from '../../base/page/Page.tsx';
import { pageLoaders, pictureUrls } from './manual-files.ts';
import { fileOfPage, type ManualFiles, type RenderedPage, renderPage } from './render-page.ts';
import frame from '../../base/page/Page.module.css';
import styles from './Manual.module.css';

const files: ManualFiles = {
  hasPage: (file) => pageLoaders.has(file),
  pictureUrl: (file) => pictureUrls.get(file),
  hrefOf: (page) => inThisSpace(manualAddress(page)),
};

const GUIDES = {
  README: 'All pages',
  tutorial: 'Tutorial',
  concepts: 'Concepts',
  cloud: 'The cloud object',
  errors: 'Errors',
  glossary: 'Glossary',
};

/** By file. React needs the same promise at each rendering. */
const rendered = new Map<string, Promise<RenderedPage> | undefined>();

function renderedOf(file: string): Promise<RenderedPage> | undefined {
  if (!rendered.has(file))
    rendered.set(
      file,
      pageLoaders
        .get(file)?.()
        .then((text) => renderPage(file, text, files)),
    );
  return rendered.get(file);
}

/** Follows a link to another page of the manual without loading the studio again. */
function followInPage(event: MouseEvent): void {
  const href = event.target instanceof Element && event.target.closest('a')?.getAttribute('href');
  const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
  if (typeof href !== 'string' || !isPlain || !href.startsWith(files.hrefOf(''))) return;
  event.preventDefault();
  navigate(href);
}

function Text({ page, text }: { readonly page: string; readonly text: RenderedPage }) {
  const article = useRef<HTMLElement>(null);
  const hash = useLocationProperty(() => location.hash);
  useEffect(() => {
    const heading =
      hash === '' ? null : article.current?.querySelector(`#${CSS.escape(hash.slice(1))}`);
    if (heading) heading.scrollIntoView();
    else article.current?.closest('main')?.scrollTo(0, 0);
  }, [hash, text]);
  return (
    <div className={styles['manual']}>
      <article
        ref={article}
        className={styles['text']}
        onClickCapture={followInPage}
        // The parser escapes all HTML of the manual's own pages.
        dangerouslySetInnerHTML={{ __html: text.html }}
      />
      <nav aria-label="Manual" className={styles['contents']}>
        {Object.entries(GUIDES).map(([guide, title]) => (
          <Link
            key={guide}
            href={manualAddress(guide)}
            aria-current={guide === page ? 'page' : undefined}
          >
            {title}
          </Link>
        ))}
        <a href={withBase('/docs')}>Routes of the API</a>
        {text.sections.length > 0 && <strong>On this page</strong>}
        {text.sections.map(({ id, title }) => (
          <Link key={id} href={`${manualAddress(page)}#${id}`}>
            {title}
          </Link>
        ))}
      </nav>
    </div>
  );
}

export function ManualScreen({ page }: { readonly page: string }) {
  const loading = renderedOf(fileOfPage(page));
  const text = loading && use(loading);
  return (
    <Page title={text?.title ?? 'Manual'} section="Manual" hasOwnHeading={text !== undefined}>
      {text === undefined ? (
        <p className={frame['empty']}>
          The manual has no such page. See <Link href={manualAddress('README')}>all pages</Link>.
        </p>
      ) : (
        <Text page={page} text={text} />
      )}
    </Page>
  );
}
