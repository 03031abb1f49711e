/** Names, usage and addresses of spaces, as the person sees them. */
import type { PersonDetail, SpaceDetail } from '@stormglass/contract';
import { spacePrefix } from '../address/space-address.ts';
import { bytesText, countText } from '../text/format-amount.ts';

export const spaceTitle = (
  { space, title, kind }: SpaceDetail,
  person: PersonDetail | undefined,
): string => (kind === 'personal' && space === person?.space ? 'Your space' : title);

/** `4 KB`, `1.5 MB`. */
export const sizeText = (bytes: number): string => bytesText(bytes).replace('.0 ', ' ');

export const contentsText = ({ dags, functions, keys }: SpaceDetail): string =>
  dags + functions + keys === 0
    ? 'empty'
    : [countText(dags, 'DAG'), countText(functions, 'function'), countText(keys, 'key')].join(', ');

export const addressIn = (
  space: string,
  person: PersonDetail | undefined,
  address: string,
): string => spacePrefix(space === person?.space ? undefined : space) + address;

/** One's own space, then the class's, then the others by title. */
export function inOrder(
  spaces: readonly SpaceDetail[],
  person: PersonDetail | undefined,
): readonly SpaceDetail[] {
  const rankOf = ({ space, kind }: SpaceDetail) =>
    space === person?.space ? 0 : kind === 'class' ? 1 : 2;
  return spaces.toSorted((a, b) => rankOf(a) - rankOf(b) || a.title.localeCompare(b.title));
}
