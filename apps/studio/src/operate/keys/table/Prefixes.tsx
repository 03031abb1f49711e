/** The prefixes of the store's keys, each with the number of its keys. */
import { listKeyPrefixes } from '@stormglass/client';
import type { KeyPrefixes } from '@stormglass/contract';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { useSnapshot } from '../../../base/backend/queries.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { amountText } from './Headline.tsx';
import { showPrefix } from './table-view.ts';
import { useCount } from './use-key-rows.ts';

function Prefix({
  prefix,
  keys,
  isChosen,
}: KeyPrefixes['prefixes'][number] & { readonly isChosen: boolean }) {
  const count = useCount(keys === undefined ? { prefix } : undefined) ?? keys;
  return (
    <button type="button" aria-current={isChosen} onClick={() => changeQuery(showPrefix(prefix))}>
      <code>{prefix}</code> <small>{count !== undefined && amountText(count)}</small>
    </button>
  );
}

export function Prefixes({ prefix: chosen }: { readonly prefix: string }) {
  const backend = useBackend();
  const { value } = useSnapshot(['key prefixes'], () => listKeyPrefixes(backend));
  if (value === undefined || value.prefixes.length === 0) return null;
  const { prefixes, others, incomplete = false } = value;
  return (
    <section aria-label="Prefixes">
      <h2>Prefixes</h2>
      <button
        type="button"
        aria-current={chosen === ''}
        onClick={() => changeQuery(showPrefix(''))}
      >
        <span>All keys</span>
      </button>
      {prefixes.map((prefix) => (
        <Prefix key={prefix.prefix} {...prefix} isChosen={prefix.prefix === chosen} />
      ))}
      {incomplete ? (
        <p>Type a further prefix above.</p>
      ) : (
        others > 0 && <p>{countText(others, 'key has', 'keys have')} no prefix.</p>
      )}
    </section>
  );
}
