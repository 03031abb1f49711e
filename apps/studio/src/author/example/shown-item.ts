/** The item of a *For each* whose values the editor shows. */
import type { ItemPreview, Preview } from '../../base/blocks/preview.ts';

/** The items that the filter keeps, or may keep. */
export const stayingOf = (items: readonly ItemPreview[] = []): readonly ItemPreview[] =>
  items.filter(({ stays }) => stays !== false);

/** If none stays, the first of the list still has the fields. */
export function shownItemOf(
  { cards }: Pick<Preview, 'cards'>,
  box: string | undefined,
): ItemPreview | undefined {
  const { items, shown = 0 } = cards.get(box ?? '') ?? {};
  const staying = stayingOf(items);
  return staying[Math.min(shown, staying.length - 1)] ?? items?.[0];
}
