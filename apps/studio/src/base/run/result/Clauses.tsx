/** The words for what a run did, with its request and its key as code. */
import { Fragment } from 'react';
import { capital } from '../../text/phrases.ts';
import type { Clause } from '../../text/summary-words.ts';

interface ClausesProps {
  readonly clauses: readonly Clause[];
  /** They follow a subject, and the last follows "and". */
  readonly hasSubject?: boolean;
  /** Another clause follows. */
  readonly continues?: boolean;
}

export function Clauses({ clauses, hasSubject = false, continues = false }: ClausesProps) {
  const jointOf = (at: number) =>
    hasSubject && !continues && at === clauses.length - 1 ? ' and ' : ', ';
  return clauses.map(({ verb, object, isCode, more }, at) => (
    <Fragment key={verb}>
      <span data-part="verb">
        {at > 0 && jointOf(at)}
        {at === 0 && !hasSubject ? capital(verb) : verb}
      </span>{' '}
      {isCode ? <code>{object}</code> : object}
      <span data-part="verb">{more}</span>
    </Fragment>
  ));
}
