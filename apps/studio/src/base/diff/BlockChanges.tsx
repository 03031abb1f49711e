/** The blocks that differ between two versions, each as its sentence with the rows that have changed. */
import { BlockIcon, RowName, Sentence } from '../blocks/Sentence.tsx';
import type { BlockChange, RowChange } from './block-changes.ts';
import styles from './BlockChanges.module.css';

const WORDS = { added: 'new', removed: 'removed', changed: 'changed' } as const;

function Values({ before, after, isNew }: RowChange & { readonly isNew: boolean }) {
  if (isNew) return after && <Sentence parts={after.parts} />;
  return (
    <>
      {before && (
        <del>
          <span className="visually-hidden">was </span>
          <Sentence parts={before.parts} />
        </del>
      )}
      {before && after && <span aria-hidden> → </span>}
      {after && (
        <ins>
          <span className="visually-hidden">is now </span>
          <Sentence parts={after.parts} />
        </ins>
      )}
    </>
  );
}

/** These nodes of a *For each* are named after the box that was drawn. */
const BOX_PARTS = new Set(['each', 'row']);

export function BlockChanges({ changes }: { readonly changes: readonly BlockChange[] }) {
  if (changes.length === 0) return null;
  return (
    <ul className={styles['changes']} aria-label="Changes of blocks">
      {changes.map(({ id, change, sentence, rows }) => (
        <li key={`${change} ${id}`} data-change={change}>
          <BlockIcon look={sentence.look} />
          <Sentence parts={sentence.parts} />
          <small>
            {BOX_PARTS.has(sentence.kind) ? id.replace(/-(?:list|item)$/u, '') : id},{' '}
            <span>{WORDS[change]}</span>
          </small>
          {rows.map((row, at) => (
            <p key={at}>
              <RowName row={row.row} /> <Values {...row} isNew={change === 'added'} />
            </p>
          ))}
        </li>
      ))}
    </ul>
  );
}
