/** The slot into which a clicked field goes. */
import type { Chip } from '../../base/document/form-values.ts';

const takers = new WeakMap<Element, (chip: Chip) => void>();

let aimed: Element | undefined;

export const takeClickedFields = (element: Element, take: (chip: Chip) => void): void =>
  void takers.set(element, take);

export function aimAt(element: Element | null | undefined): void {
  aimed = element ?? undefined;
}

/** Into the slot that last had the focus, else the first empty one, else a new row. False without any. */
export function putClickedField(chip: Chip): boolean {
  const element =
    (aimed?.isConnected === true ? aimed : undefined) ??
    document.querySelector('[data-slot][data-empty="true"]') ??
    document.querySelector('[data-takes-rows]');
  const take = element && takers.get(element);
  take?.(chip);
  return Boolean(take);
}
