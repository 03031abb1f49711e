/** The words of a card and of its ports. Pure. */
import { type DagEdge, isErrorEdge, parseCondition } from '@stormglass/core';
import type { Card } from '../../../base/blocks/drawing.ts';
import { chipNameOf } from '../../../base/blocks/form-words.ts';
import { code, type Part, valueText, words } from '../../../base/blocks/parts.ts';
import { lookOf, sentenceOfCard } from '../../../base/blocks/sentence.ts';
import {
  type Chip,
  chipAt,
  type FieldChip,
  isFieldChip,
  originOf,
} from '../../../base/document/form-values.ts';
import { isRecord } from '../../../base/document/stored-document.ts';
import { shortExpression } from '../../../base/text/conditions.ts';
import type { Sketch } from '../../drawing/sketch.ts';
import type { PortGeometry } from './card-geometry.ts';

/** `said` is absent for a card with code of its own. The filter of a *For each* begins a line. */
export function wordsOf({ program }: Sketch, card: Card) {
  const said = sentenceOfCard(card, program);
  const parts = said?.parts.map((part) =>
    part.kind === 'words' && part.text === ' where ' ? words('\nwhere ') : part,
  );
  return { look: lookOf(card.node, program), said: said && { ...said, parts: parts ?? [] } };
}

function chipPartOf(chip: FieldChip, program: Sketch['program']): Part {
  const { name: text, look } = chipNameOf(chip, program);
  return { kind: 'field', text, chip, look, source: originOf(chip).node, isInText: false };
}

function broughtBy({ program }: Sketch, edge: DagEdge): Part {
  const parsed = edge.value === undefined ? undefined : parseCondition(edge.value);
  const expression =
    parsed?.ok === true && 'expression' in parsed.condition
      ? parsed.condition.expression
      : undefined;
  if (edge.value !== undefined && expression?.kind !== 'path')
    return code(shortExpression(edge.value));
  const names = expression?.kind === 'path' ? expression.names.slice(1) : [];
  return chipPartOf(chipAt({ node: edge.from, isError: isErrorEdge(edge), names }), program);
}

/** The value of a port: the chips of its edges, or its fixed value. Empty for an open one. */
export function portPartsOf(
  sketch: Sketch,
  { node, box }: Card,
  { name, edges }: Pick<PortGeometry, 'name' | 'edges'>,
): Part[] {
  if (box !== undefined && node.each === name) return [chipPartOf({ $item: '' }, sketch.program)];
  const chips = new Map(
    edges.map((edge) => [`${edge.from} ${edge.value}`, broughtBy(sketch, edge)]),
  );
  if (chips.size > 0)
    return [...chips.values()].flatMap((chip, at) => (at === 0 ? chip : [words(' or '), chip]));
  if (!Object.hasOwn(node.arguments ?? {}, name)) return [];
  const value = node.arguments?.[name];
  const key = isRecord(value) && Object.keys(value).length === 1 ? value['$ref'] : undefined;
  return typeof key === 'string' ? [words('key '), code(key)] : [code(valueText(value))];
}

/** @param user the card that has the chip, by which an item finds its box */
export function sourceCardOf(
  sketch: Sketch,
  chip: Chip | undefined,
  user: string | undefined,
): string | undefined {
  if (chip !== undefined && '$link' in chip) return chip.$link;
  if (chip === undefined || !isFieldChip(chip)) return undefined;
  const { node } = originOf(chip);
  return node === undefined ? sketch.card(user)?.box : (sketch.drawing.ownerOf.get(node) ?? node);
}
