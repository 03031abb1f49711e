/** The way of a lecture between `/learn` and the studio, which has the Lab and Live. */
import { withBase } from '../../../base/address/base-path.ts';
import { tabStorage } from '../../../base/storage/safe-storage.ts';
import { handOverNotes } from '../present/use-notes-window.ts';

const TRAFFIC_ASKED_AS = 'stormglass.lecture-traffic';

/** The other page replaces this one, so that Back leaves the lecture in one step. */
export function leaveFor(address: string): void {
  handOverNotes();
  location.replace(withBase(address));
}

export const studioQuery = (lecture: string, item: number): string =>
  `?${new URLSearchParams({ present: '1', lecture, item: String(item) })}`;

/** Only a press sends traffic. An address must not, since anybody can send one. */
export const askForTraffic = (): void => void tabStorage.setItem(TRAFFIC_ASKED_AS, '1');

export function takeAskedTraffic(): boolean {
  const isAsked = tabStorage.getItem(TRAFFIC_ASKED_AS) !== null;
  tabStorage.removeItem(TRAFFIC_ASKED_AS);
  return isAsked;
}
