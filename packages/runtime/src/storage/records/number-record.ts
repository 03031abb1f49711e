/**
 * A record that is one number, in decimal digits.
 */
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';

export const numberEntry = (key: string, number: number): StoreEntry => ({
  key,
  bytes: Uint8Array.from(String(number), (digit) => digit.charCodeAt(0)),
});

/**
 * Reads the number, or returns `undefined` if there is no such record. If the record is damaged, returns the
 * result of `ifDamaged`.
 */
export const readNumber = (
  store: Pick<Store, 'load'>,
  key: string,
  ifDamaged?: () => number,
): Promise<number | undefined> =>
  store.load(key).then(
    (bytes) => bytes && Number(String.fromCharCode(...bytes)),
    (cause: unknown) => ignoreRefusal(cause) ?? ifDamaged?.(),
  );
