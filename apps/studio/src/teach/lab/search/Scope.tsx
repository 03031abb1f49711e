/** The scope of a search: what it varies and what it does not. It stands wherever a tick can. */
import { scopeLines, type SearchResult } from '@stormglass/contract/lab';
import styles from './Search.module.css';

export function Scope({ result }: { readonly result: Pick<SearchResult, 'scope' | 'grain'> }) {
  return (
    <dl className={styles['scope']} data-testid="scope">
      {scopeLines(result).map(({ label, items }) => (
        <div key={label}>
          <dt>{label}: </dt>
          <dd>{items.join('; ')}.</dd>
        </div>
      ))}
    </dl>
  );
}
