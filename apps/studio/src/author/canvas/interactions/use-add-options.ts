/** The rows of quick add for a typed text: blocks, functions and DAGs, or only what one block needs. */
import { foldText, withSubDags } from '@stormglass/core';
import { useBackend } from '../../../base/backend/backend.ts';
import { type Look, LOOKS } from '../../../base/blocks/looks.ts';
import { useCallees, useDags } from '../../../base/document/callee-store.ts';
import { calleeKey } from '../../../base/document/callees.ts';
import { useOpenDocument } from '../../../base/document/document-store.ts';
import { isTrigger, matchBlocks, NEW_FUNCTION, SUB_DAG } from '../../library/blocks.ts';
import { nameErrorOf } from '../../library/create-function.ts';
import type { LibraryEntry } from '../../library/library-store.ts';
import { isNamed, matchFunctions } from '../../library/match-functions.ts';
import { isCurl } from '../../library/pasted-text.ts';
import { useListedFunctions } from '../../library/use-listed-functions.ts';

const MATCHES_MAX = 7;
const DAG_MATCHES_MAX = 3;

export interface AddOption {
  readonly id: string;
  readonly name: string;
  readonly hint: string;
  readonly look: Look;
  /** Its heading in the whole list. */
  readonly group: string;
  readonly entry: LibraryEntry;
}

/** The DAGs whose name has the text, except those that contain the open one. */
function useDagOptions(text: string): readonly AddOption[] {
  const dags = useDags(true);
  const callees = useCallees();
  const open = useOpenDocument(({ name }) => name);
  return [...(dags?.keys() ?? [])]
    .filter((name) => foldText(name).includes(foldText(text)))
    .filter((name) => !withSubDags([name], (inner) => dags?.get(inner)).has(open))
    .toSorted((a, b) => a.length - b.length)
    .map((name) => {
      const ports = callees?.get(calleeKey({ dag: name }))?.parameters ?? [];
      return {
        id: `dag-${name}`,
        name,
        hint: `DAG (${ports.join(', ')})`,
        look: LOOKS.dag,
        group: SUB_DAG.group,
        entry: { dag: name },
      };
    });
}

/** @param isLinked the new card gets a line, so only a search lists triggers, which cannot have one */
export function useAddOptions(
  text: string,
  block: 'dag' | 'new' | undefined,
  isLinked: boolean,
): readonly AddOption[] {
  const backend = useBackend();
  const dags = useDagOptions(text);
  const { group } = NEW_FUNCTION;
  const found = matchFunctions(useListedFunctions() ?? [], text)
    .slice(0, MATCHES_MAX)
    .map(({ name, parameters }): AddOption => ({
      ...{ id: name, name, hint: `(${parameters.join(', ')})`, look: LOOKS.function, group },
      entry: { function: name },
    }));
  const fresh = { id: 'new', name: text, hint: 'New function', look: NEW_FUNCTION, group };
  const created =
    nameErrorOf(backend, text) === undefined
      ? [{ ...fresh, entry: { function: text, isNew: true } }]
      : [];
  if (block !== undefined) return block === 'new' ? created : dags;
  const blocks = matchBlocks(isCurl(text) ? 'curl' : text)
    .filter(({ choice }) => text !== '' || !isLinked || !isTrigger(choice.block))
    .map((definition): AddOption => ({
      ...{
        id: `block-${definition.id}`,
        name: definition.title,
        hint: definition.hint,
        look: definition,
        group: definition.group,
      },
      entry: { ...definition.choice, curl: isCurl(text) ? text : undefined },
    }));
  const others = dags.slice(0, DAG_MATCHES_MAX);
  if (text === '') return [...blocks, ...found, ...others];
  const named = [...found, ...others].filter(({ name }) => isNamed(name, text));
  return [...new Set([...named, ...blocks, ...found, ...others]), ...created];
}
