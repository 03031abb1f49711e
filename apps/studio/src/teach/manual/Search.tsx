/** The manual's search field. While it has a query, the results take the place of the page. */
import { Search as SearchIcon } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useMemo, useRef } from 'react';
import { Link, useLocation } from 'wouter';
import { manualAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { ALL_PAGES } from './AllPages.tsx';
import type { Excerpt } from './excerpt.ts';
import { pageTexts } from './manual-files.ts';
import { type Found, ManualSearch } from './manual-search.ts';
import { CONTENTS_PAGE } from './parse-page.ts';
import manual from './Manual.module.css';
import styles from './Search.module.css';

/** Made at the first query, so that a reader who only reads does not wait for it. */
let index: ManualSearch | undefined;

const search = (query: string): Found => (index ??= new ManualSearch(pageTexts)).search(query);

function summaryOf({ hits, corrections, missing }: Found, query: string): string {
  if (hits.length === 0) return `Nothing found for “${query.trim()}”.`;
  return [
    hits.length === 1 ? 'One section.' : `${hits.length} sections, the best first.`,
    ...corrections.map(({ typed, meant }) => `Searched for “${meant}” instead of “${typed}”.`),
    ...missing.map((word) => `No section has “${word}”.`),
  ].join(' ');
}

function Highlighted({ text, matches }: Excerpt) {
  return (
    <p className={styles['excerpt']}>
      {matches.flatMap(([start, end], at) => [
        text.slice(matches[at - 1]?.[1] ?? 0, start),
        <mark key={start}>{text.slice(start, end)}</mark>,
      ])}
      {text.slice(matches.at(-1)?.[1] ?? 0)}
    </p>
  );
}

function Results({ hits }: Pick<Found, 'hits'>) {
  if (hits.length === 0)
    return (
      <p className={styles['advice']}>
        Try other words, or look at <Link href={manualAddress(CONTENTS_PAGE)}>the tasks</Link> or{' '}
        <Link href={manualAddress(ALL_PAGES)}>all pages</Link>.
      </p>
    );
  return (
    <ol aria-label="Results" className={styles['hits']}>
      {hits.map(({ address, pageTitle, heading, excerpt }) => (
        <li key={address}>
          <Link href={manualAddress(address)}>
            {heading !== pageTitle && <span className={styles['page']}>{pageTitle} › </span>}
            {heading}
          </Link>
          <Highlighted {...excerpt} />
        </li>
      ))}
    </ol>
  );
}

/** The query is in the address, so that Back returns from a section to the results. */
export function Search({ children }: { readonly children: ReactNode }) {
  const query = useAddressQuery()['q'] ?? '';
  const found = useMemo(() => (query.trim() === '' ? undefined : search(query)), [query]);
  const field = useRef<HTMLInputElement>(null);
  const results = useRef<HTMLElement>(null);
  const [, navigate] = useLocation();
  useCommandKeys({
    'search-manual': () => {
      field.current?.focus();
      field.current?.select();
    },
  });

  function ask(text: string) {
    changeQuery({ q: text === '' ? undefined : text });
    field.current?.closest('main')?.scrollTo(0, 0);
  }

  function onKeyDown(event: KeyboardEvent) {
    if (found === undefined || event.nativeEvent.isComposing) return;
    const stops = [field.current, ...(results.current?.querySelectorAll('a') ?? [])];
    const at = stops.findIndex((stop) => stop === event.target);
    const [best] = found.hits;
    if (event.key === 'ArrowDown') stops[at + 1]?.focus();
    else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
    else if (event.key === 'Enter' && at === 0 && best) {
      field.current?.blur();
      navigate(manualAddress(best.address));
    } else if (event.key === 'Escape') {
      field.current?.focus();
      ask('');
    } else return;
    event.preventDefault();
  }

  return (
    <div role="presentation" onKeyDown={onKeyDown}>
      <search className={styles['bar']}>
        <SearchIcon size={16} aria-hidden />
        <input
          ref={field}
          type="search"
          aria-label="Search the manual"
          aria-keyshortcuts="/"
          placeholder="Search, or ask a question"
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={(event) => ask(event.target.value)}
        />
        {query === '' && <kbd aria-hidden>/</kbd>}
      </search>
      <p role="status" className={styles['summary']}>
        {found && summaryOf(found, query)}
      </p>
      {found === undefined ? (
        children
      ) : (
        <section ref={results} className={manual['sheet']}>
          <h1 className="visually-hidden">Search results</h1>
          <Results hits={found.hits} />
        </section>
      )}
    </div>
  );
}
