/** The draft's changes to the DAG, and to the code of each function. */
import type { DagDetail } from '@stormglass/contract';
import { functionsCalledBy } from '@stormglass/core';
import { Link } from 'wouter';
import { codeAddress } from '../../../base/address/addresses.ts';
import { dagText } from '../../../base/diff/dag-changes.ts';
import { DiffExcerpt } from '../../../base/diff/TextDiff.tsx';
import {
  hasUnsavedChanges,
  useDocument,
  useOpenDocument,
} from '../../../base/document/document-store.ts';
import { type DagDocument, levelOf, toDagDetail } from '../../../base/document/document.ts';
import { useFunctions } from '../../../base/document/function-store.ts';
import { listText } from '../figures.ts';
import type { Offer } from './use-repairs.ts';
import { blockOfSource } from '../../../base/document/block-versions.ts';
import styles from './Repair.module.css';

const textOf = (document: DagDocument): string =>
  dagText({ ...toDagDetail(document, '', 0), consistency: levelOf(document) });

function usersText(name: string, dags: readonly DagDetail[]): string {
  const users = dags.filter((dag) => functionsCalledBy(dag).includes(name)).map((dag) => dag.name);
  if (users.length === 0) return '';
  return users.length === 1 ? `Only ${users[0]} uses it.` : `${listText(users)} use it.`;
}

export function DraftChanges({ dag, offer }: { readonly dag: string; readonly offer: Offer }) {
  const document = useDocument();
  const saved = useOpenDocument((open) =>
    hasUnsavedChanges(open) ? open.saved?.document : undefined,
  );
  const drafts = useFunctions((state) => state.drafts);
  const details = useFunctions((state) => state.details);
  return (
    <>
      {saved !== undefined && <DiffExcerpt before={textOf(saved)} after={textOf(document)} />}
      {functionsCalledBy(document).map((code) => {
        const draft = drafts.get(code);
        if (draft === undefined || blockOfSource(draft.source) !== undefined) return null;
        const node = document.nodes.find((candidate) => candidate.function === code)?.id;
        const line = offer.place?.function === code ? offer.place.getLine : undefined;
        return (
          <div key={code}>
            <p className={styles['caption']}>
              <span>
                <b>{code}</b>. {usersText(code, offer.dags)}
              </span>
              <Link href={codeAddress({ dag, node }, { code, line })}>Edit the code</Link>
            </p>
            <DiffExcerpt
              before={(details.get(code) ?? draft.base)?.source ?? ''}
              after={draft.source}
            />
          </div>
        );
      })}
    </>
  );
}
