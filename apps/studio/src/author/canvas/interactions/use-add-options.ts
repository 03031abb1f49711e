/** The rows of quick add for a typed text: blocks, functions and DAGs, or only what one block needs. */
import { listKeys } from '@stormglass/client';
import { type DagNode, foldText, type NodeId, withSubDags } from '@stormglass/core';
import { Hourglass, type LucideIcon, Plus, Workflow } from 'lucide-react';
import { useBackend } from '../../../base/backend/backend.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { useCallees, useDags } from '../../../base/document/callee-store.ts';
import { calleeKey, type CalleeName } from '../../../base/document/callees.ts';
import { useDocument, useOpenDocument } from '../../../base/document/document-store.ts';
import { keyChoices, requestChoices } from '../../library/block-choices.ts';
import { type BlockId, isForNode, isTrigger, matchBlocks } from '../../library/blocks.ts';
import { nameErrorOf } from '../../library/create-function.ts';
import { matchFunctions } from '../../library/match-functions.ts';
import { useListedFunctions } from '../../library/use-listed-functions.ts';

const MATCHES_MAX = 7;
const DAG_MATCHES_MAX = 3;

/** It has one of `callee`, `block`, `node` and `defaults`. */
export interface AddOption {
  readonly id: string;
  readonly name: string;
  readonly hint: string;
  readonly icon?: LucideIcon;
  readonly callee?: CalleeName;
  readonly isNew?: boolean;
  readonly block?: BlockId;
  readonly node?: NodeId;
  /** Those of the block without code that has asked. */
  readonly defaults?: DagNode['arguments'];
  readonly curl?: string;
}

const PLAIN_WAIT: AddOption = {
  id: 'node-wait',
  name: 'Wait',
  hint: 'For a time or a value',
  icon: Hourglass,
  callee: { wait: {} },
};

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
        icon: Workflow,
        callee: { dag: name },
      };
    });
}

/** `undefined` unless the block asks for a key or a URL. */
function useBlockOptions(
  text: string,
  block: BlockId | undefined,
): readonly AddOption[] | undefined {
  const backend = useBackend();
  const { nodes } = useDocument();
  const asksForKey = block === 'get' || block === 'put';
  const { value } = useRequest<{ keys: readonly { key: string }[] }>(
    ['keys for a block', asksForKey && text],
    async () =>
      asksForKey
        ? listKeys(backend, { prefix: text, limit: MATCHES_MAX })
        : { ok: true, value: { keys: [] } },
  );
  if (!asksForKey && block !== 'request') return undefined;
  const stored = value?.keys.map(({ key }) => key) ?? [];
  const choices = asksForKey ? keyChoices(text, nodes, stored) : requestChoices(text);
  return choices.map((choice) => ({ ...choice, id: `choice-${choice.name}` }));
}

/** @param isLinked the new node gets an edge, so a block that only changes a node makes no sense */
export function useAddOptions(
  text: string,
  block: BlockId | undefined,
  isLinked: boolean,
): readonly AddOption[] {
  const backend = useBackend();
  const { nodes } = useDocument();
  const dags = useDagOptions(text);
  const ofBlock = useBlockOptions(text, block);
  const found = matchFunctions(useListedFunctions() ?? [], text)
    .slice(0, MATCHES_MAX)
    .map(({ name, parameters }) => ({
      id: name,
      name,
      hint: `(${parameters.join(', ')})`,
      callee: { function: name },
    }));
  const fresh = {
    id: 'new',
    name: text,
    hint: 'New function',
    icon: Plus,
    callee: { function: text },
    isNew: true,
  };
  const created = nameErrorOf(backend, text) === undefined ? [fresh] : [];
  if (ofBlock !== undefined) return ofBlock;
  if (block === 'new') return created;
  if (block === 'dag') return dags;
  if (block !== undefined && nodes.length === 0) return [...found, ...created];
  if (block !== undefined)
    return nodes
      .filter(({ id }) => foldText(id).includes(foldText(text)))
      .map(({ id }) => ({ id: `to-${id}`, name: id, hint: '', node: id }));
  const blocks = matchBlocks(text)
    .filter(({ id }) => !isLinked || !(isForNode(id) || isTrigger(id)))
    .map(({ id, title, hint, icon }) => ({
      id: `block-${id}`,
      name: title,
      hint,
      icon,
      block: id,
    }));
  const others = [
    ...dags.slice(0, DAG_MATCHES_MAX),
    ...('wait'.startsWith(foldText(text)) ? [PLAIN_WAIT] : []),
  ];
  if (text === '') return [...blocks, ...found, ...others];
  // These come before the new function only under their whole name, so that Enter still creates.
  const isNamed = (option: AddOption) =>
    foldText(option.name) === foldText(text) || option.id === `block-${foldText(text)}`;
  const rest = [...blocks, ...others];
  return [...found, ...rest.filter(isNamed), ...created, ...rest.filter((one) => !isNamed(one))];
}
