/** The names and warnings of the repairs of a lost update, for Live and for a class's wall. */
import type { ShopRepairs } from '@stormglass/contract';

type Repair = ShopRepairs['repairs'][number];

export const REPAIR_TITLES: Readonly<
  Record<Repair['kind'], readonly [words: string, code?: string]>
> = {
  update: ['Use', 'cloud.update'],
  serializable: ['Run at Serializable'],
  merge: ['Count with', 'cloud.merge'],
};

export function warningText({ function: name, uses }: Repair['warnings'][number]): string {
  if (uses === 'flush') return `${name} flushes, which fails with this repair.`;
  if (uses === 'invoke')
    return `${name} invokes other code. With this repair, a flush there fails and a request can be repeated.`;
  return `${name} sends ${uses === 'fetch' ? 'requests' : 'messages'}, and a run that starts again can repeat them.`;
}
