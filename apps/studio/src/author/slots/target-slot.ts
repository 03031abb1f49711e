/** The slot into which a clicked field goes. */
import type { Chip } from '../../base/document/form-values.ts';

const takers = new WeakMap<Element, (chip: Chip) => void>();

let targetSlot: Element | undefined;

export const takeClickedFields = (element: Element, take: (chip: Chip) => void): void =>
  void takers.set(element, take);

export function setTargetSlot(element: Element | null | undefined): void {
  targetSlot = element ?? undefined;
}

/** Into the slot that last had the focus, else the first empty one, else a new row. False without any. */
export function putClickedField(chip: Chip): boolean {
  const places = [
    ...(targetSlot?.isConnected === true ? [targetSlot] : []),
    ...document.querySelectorAll('[data-slot][data-empty="true"]'),
    ...document.querySelectorAll('[data-takes-rows]'),
  ];
  // A link is for somebody to read, so it goes into a body or a value, and not behind a URL or a key.
  const element = places.find(
    (place) => !('$link' in chip) || place.closest('[data-takes-rows], [data-multiline]') !== null,
  );
  const take = element && takers.get(element);
  take?.(chip);
  return Boolean(take);
}
