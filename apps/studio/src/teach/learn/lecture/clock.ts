/** When this tab began a lecture, and where it left it. Both outlast a reload, and a visit to the Lab. */
import { tabStorage } from '../../../base/storage/safe-storage.ts';

const nameOf = (id: string): string => `stormglass.lecture-start.${id}`;

export const restartClock = (id: string, atMinute = 0): void =>
  void tabStorage.setItem(nameOf(id), String(Date.now() - atMinute * 60_000));

export const rememberItem = (id: string, item: number): void =>
  void tabStorage.setItem(`${nameOf(id)}.item`, String(item));

/** The item at which the lecture was left before its end, or else 0. */
export const leftItemOf = (id: string): number => Number(tabStorage.getItem(`${nameOf(id)}.item`));

export function forgetClock(id: string): void {
  tabStorage.removeItem(nameOf(id));
  tabStorage.removeItem(`${nameOf(id)}.item`);
}

export const hasBegun = (id: string): boolean => tabStorage.getItem(nameOf(id)) !== null;

export const startedAtMs = (id: string): number =>
  Number(tabStorage.getItem(nameOf(id)) ?? Date.now());
