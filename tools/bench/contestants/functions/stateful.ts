/**
 * Functions that run both in Stormglass and over Redis. Stormglass gets each one's text, so a function
 * may use nothing else of this file.
 */

/** The part of `cloud` that they use. */
export interface Cloud {
  readonly get: (keys: readonly string[]) => Promise<unknown[]>;
  readonly put: (key: string, value: unknown) => Promise<void>;
  readonly flush: () => Promise<void>;
  readonly sleep: (ms: number) => Promise<void>;
}

export type Follows = readonly (readonly [user: number, followees: readonly number[]])[];

export async function follow(people: Follows, cloud: Cloud): Promise<void> {
  await Promise.all(people.map(([user, followees]) => cloud.put(`follows:${user}`, followees)));
}

/** Reads `reads` keys, each of which the one before names. Returns the name in the last. */
export async function followLinks(
  first: string,
  reads: number,
  cloud: { readonly get: (key: string) => Promise<{ readonly next: string }> },
): Promise<string> {
  let key = first;
  for (let read = 0; read < reads; read += 1) key = (await cloud.get(key)).next;
  return key;
}

export interface Share {
  readonly value: number;
  readonly key: string;
  /** The keys of all members, with `key` among them. */
  readonly keys: readonly string[];
}

/** Publishes one member's value, waits for those of the others, and returns their mean. */
export async function gather(share: Share, cloud: Cloud): Promise<number> {
  await cloud.put(share.key, share.value);
  await cloud.flush();
  for (;;) {
    const values = await cloud.get(share.keys);
    if (values.every((value) => typeof value === 'number'))
      return values.reduce((sum, value) => sum + value) / values.length;
    await cloud.sleep(1);
  }
}
