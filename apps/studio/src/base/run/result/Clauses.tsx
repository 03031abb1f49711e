/** The words for what a run did, with its request and its key as code. */
import { Fragment } from 'react';
import { capital } from '../../text/phrases.ts';
import type { Clause } from '../../text/summary-words.ts';

export function Clauses({ clauses }: { readonly clauses: readonly Clause[] }) {
  return clauses.map(({ verb, object, isCode, more }, at) => (
    <Fragment key={verb}>
      <span data-part="verb">{at === 0 ? capital(verb) : `, ${verb}`}</span>{' '}
      {isCode ? <code>{object}</code> : object}
      <span data-part="verb">{more}</span>
    </Fragment>
  ));
}
