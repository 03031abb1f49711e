/**
 * The reasons why the *Run* of a draft asks first: it changes real keys in a way that is hard to undo.
 * Pure.
 */
import type { DagDocument } from '../../base/document/document.ts';
import { effectsOf, isSameKey } from '../drawing/card-keys.ts';
import { Sketch } from '../drawing/sketch.ts';

export interface DraftRisk {
  readonly card: string;
  /** The rest of a sentence that begins with the card's name. */
  readonly text: string;
}

export function draftRisksOf(sketch: Sketch, published: DagDocument | undefined): DraftRisk[] {
  const before = published && new Sketch(published, sketch.callees, sketch.program.functions);
  const put = [...(before?.drawing.cardById.values() ?? [])].flatMap(
    (card) => effectsOf(card).puts ?? [],
  );
  return [...sketch.drawing.cardById.values()].flatMap((card) => {
    const { draftRisk, merges } = effectsOf(card);
    const text = put.some((key) => isSameKey(key, merges))
      ? 'merges into a key that the published version puts. After that, the published Put fails'
      : draftRisk;
    return text === undefined ? [] : { card: card.id, text };
  });
}
