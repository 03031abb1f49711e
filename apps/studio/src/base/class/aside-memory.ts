/** Whether this tab is aside. It outlasts the page, since lessons and runs are different pages. */
import { tabStorage } from '../storage/safe-storage.ts';

const STORED_AS = 'stormglass.aside';

export function rememberAside(isAside: boolean): void {
  tabStorage.setItem(STORED_AS, String(isAside));
}

export function recallAside(): boolean | undefined {
  const text = tabStorage.getItem(STORED_AS);
  return text === null ? undefined : text === 'true';
}
