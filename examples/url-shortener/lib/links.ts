// A link is two keys: `link/CODE` has its address and may expire, and `clicks/CODE` is a counter.

export interface Link {
  code: string;
  url: string;
  /** ISO 8601. */
  createdAt: string;
  expiresAt?: string | undefined;
}

export interface CountedLink extends Link {
  clicks: number;
}

/** Without the letters and digits that look alike. */
const LETTERS = 'abcdefghijkmnpqrstuvwxyz23456789';
const CODE_LENGTH = 8;

export const newCode = () =>
  Array.from(
    crypto.getRandomValues(new Uint8Array(CODE_LENGTH)),
    (byte) => LETTERS[byte % 32],
  ).join('');

/** Anything can stand in a path, also what is too long for a key. */
export const findLink = async (cloud: Cloud, code: string) =>
  code.length === CODE_LENGTH ? cloud.get<Link>(`link/${code}`) : undefined;

export async function withClicks(cloud: Cloud, links: Link[]): Promise<CountedLink[]> {
  const clicks = await cloud.get<number>(links.map(({ code }) => `clicks/${code}`));
  return links.map((link, at) => ({ ...link, clicks: clicks[at] ?? 0 }));
}
