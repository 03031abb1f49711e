/** When this tab began a lecture. It outlasts a reload, and the way to the Lab and back. */
import { tabStorage } from '../../../base/storage/safe-storage.ts';

const nameOf = (id: string): string => `stormglass.lecture-start.${id}`;

export const restartClock = (id: string, atMinute = 0): void =>
  void tabStorage.setItem(nameOf(id), String(Date.now() - atMinute * 60_000));

export const forgetClock = (id: string): void => tabStorage.removeItem(nameOf(id));

export const hasBegun = (id: string): boolean => tabStorage.getItem(nameOf(id)) !== null;

export const startedAtMs = (id: string): number =>
  Number(tabStorage.getItem(nameOf(id)) ?? Date.now());
