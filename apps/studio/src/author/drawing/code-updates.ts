/**
 * Moves a card's nodes from older code to today's. DAGs share a function by its name,
 * so today's code is in another function, and no other DAG changes. Pure.
 */
import type { DagNode, FunctionName } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import { hasOwnCode, outdatedCodeOf } from '../../base/blocks/program.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import { formCommand } from '../../base/document/form-command.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { type StoredBlock, storedFormOf } from '../../base/document/forms.ts';
import type { CardFinding } from './finding.ts';
import type { FunctionOfBlock } from './form-edits.ts';
import type { Sketch } from './sketch.ts';

/** The cards whose settings the commands change. A block in a box counts as its box. */
export const changedCardsOf = ({ drawing }: Sketch, commands: readonly Command[]): string[] =>
  commands.flatMap((command) =>
    command.type === 'set-options' ? (drawing.ownerOf.get(command.id) ?? []) : [],
  );

const nodesOf = ({ document, drawing }: Sketch, cards: readonly string[]): DagNode[] =>
  document.nodes.filter(({ id }) => cards.includes(drawing.ownerOf.get(id) ?? id));

/** The three nodes of a *For each* pass data to each other, so they always change together. */
const outdatedNodesOf = (sketch: Sketch, cards: readonly string[]) =>
  nodesOf(sketch, cards).flatMap((node) => {
    const form = storedFormOf(node);
    return form && outdatedCodeOf(node, sketch.program) ? { node, block: form.block } : [];
  });

/** The blocks whose functions {@link updateCodeCommands} needs. */
export const outdatedBlocksOf = (sketch: Sketch, cards: readonly string[]): StoredBlock[] =>
  outdatedNodesOf(sketch, cards).map(({ block }) => block);

/** @param successorOf the function that a node gets, or `undefined` if it stays as it is */
export function repointCommands(
  sketch: Sketch,
  successorOf: (node: DagNode) => FunctionName | undefined,
): Command[] {
  const { document, drawing } = sketch;
  const repointed = document.nodes.flatMap((node): Command | [] => {
    const name = successorOf(node);
    if (name === undefined) return [];
    return { type: 'set-options', id: node.id, options: optionsOf(node), function: name };
  });
  const updated = drawing.cards.filter(({ node }) => successorOf(node) !== undefined);
  return [...repointed, ...updated.flatMap((card) => keyByCommands(sketch, card))];
}

/** Whether the box can give each item a key: it holds blocks, and nobody has changed its code. */
export const canKeyItems = (sketch: Sketch, { id, node }: Card): boolean =>
  storedFormOf(node)?.block === 'row' &&
  nodesOf(sketch, [id]).every((member) => !hasOwnCode(member, sketch.program));

/** A box with older code has its items' key in `eachKey`. The current code reads it from the form. */
function keyByCommands(sketch: Sketch, box: Card): Command[] {
  const list = nodeIn(sketch.document, box.entry);
  const [form, keyBy] = [storedFormOf(list), box.node.eachKey];
  if (list === undefined || form?.block !== 'each' || !canKeyItems(sketch, box)) return [];
  const isMoved = keyBy !== undefined && (form.keyBy ?? form.onlyNew) === undefined;
  return isMoved ? [formCommand(list, { ...form, keyBy })] : [];
}

export function updateCodeCommands(
  sketch: Sketch,
  cards: readonly string[],
  functionOf: FunctionOfBlock,
): Command[] {
  const outdated = outdatedNodesOf(sketch, cards);
  const successors = new Map(outdated.map(({ node, block }) => [node, functionOf(block)]));
  return repointCommands(sketch, (node) => successors.get(node));
}

/** A form may have settings that only the block's current code knows. */
export const otherCodeWarnings = (sketch: Sketch): CardFinding[] =>
  sketch.drawing.cards.flatMap(({ id }): CardFinding | [] => {
    const warning = { severity: 'warning', card: id } as const;
    if (outdatedNodesOf(sketch, [id]).length > 0)
      return {
        ...warning,
        kind: 'outdated-code',
        headline: [
          `${id} has older code.`,
          'It may ignore newer settings. Press Update the blocks.',
        ],
      };
    const isChanged = nodesOf(sketch, [id]).some(
      (node) => storedFormOf(node) !== undefined && hasOwnCode(node, sketch.program),
    );
    if (!isChanged) return [];
    return {
      ...warning,
      kind: 'changed-code',
      headline: [`The code of ${id} has been changed.`, 'Check that it handles every setting.'],
    };
  });
