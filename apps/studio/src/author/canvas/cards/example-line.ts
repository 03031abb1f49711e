/** The line below a card's sentence: what the example will do there. Pure. */
import type { Card } from '../../../base/blocks/drawing.ts';
import type { CardPreview } from '../../../base/blocks/preview.ts';
import { definitionOf } from '../../../base/blocks/kinds/table.ts';
import { type Piece, resultPieces, valuePieces } from '../../../base/blocks/preview-pieces.ts';
import { words } from '../../../base/blocks/parts.ts';

/** @param room in monospaced characters */
export function exampleLineOf(card: Card, preview: CardPreview | undefined, room: number): Piece[] {
  const { form, node, kind } = card;
  if (kind === 'wait') {
    const prompt = node.wait?.prompt === undefined ? '' : `“${node.wait.prompt}” `;
    const question = preview?.ports.get('question');
    const shown = question === undefined ? [] : valuePieces(question, room - 0.85 * prompt.length);
    return [words(prompt), ...shown];
  }
  if (preview === undefined) return [];
  const { operations, result } = preview;
  if (form === undefined) return resultPieces(result, room);
  const isInBox = card.box !== undefined;
  // A node that is called for each item of a list has no single operation.
  const operation = node.each === undefined || isInBox ? operations.at(-1) : undefined;
  const own = definitionOf(form).previewLine?.(form, { ...preview, operation, room, isInBox });
  return own ?? resultPieces(result, room);
}
