import type { VersionVector } from '@stormglass/contract';

/** An event of any kind, loosely typed so that assertions need not narrow by `kind`. */
export interface StreamEvent {
  readonly seq: number;
  readonly at: number;
  readonly kind: string;
  readonly invocation?: string;
  readonly attempt?: number;
  readonly node?: string;
  readonly worker?: string;
  readonly executor?: string;
  readonly key?: string;
  readonly from?: string;
  readonly to?: string;
  readonly outcome?: 'hit' | 'miss' | 'upstream';
  readonly version?: VersionVector;
  readonly before?: VersionVector;
  readonly [field: string]: unknown;
}
