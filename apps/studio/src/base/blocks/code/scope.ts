/** All that a block with a form works with. */
import type { FormOf, StoredForm } from '../../document/forms.ts';
import type { Cloud } from './block-cloud.ts';

export interface FoundRow {
  readonly key: string;
  readonly value: unknown;
}

/** The server's is opaque, and the example's says what is merged. */
export interface Lattice {
  readonly kind: FormOf<'merge'>['lattice'];
  readonly value: unknown;
}

interface Expiry {
  readonly ttlMs?: number;
}

export interface FormCloud extends Cloud {
  readonly put: (key: unknown, value: unknown, options?: Expiry) => Promise<void>;
  readonly putIfAbsent: (key: unknown, value: unknown, options?: Expiry) => Promise<boolean>;
  readonly update: (key: unknown, change: (value: unknown) => unknown) => Promise<unknown>;
  readonly delete: (key: unknown) => Promise<void>;
  readonly merge: (key: unknown, lattice: Lattice) => Promise<void>;
  readonly lattice: {
    readonly counter: (amount: number) => Lattice;
    readonly set: (items: readonly unknown[]) => Lattice;
    readonly max: (number: number) => Lattice;
  };
  readonly query: (query: {
    prefix: unknown;
    limit: number;
    cursor?: string;
  }) => Promise<{ readonly rows: readonly FoundRow[]; readonly cursor?: string | undefined }>;
  readonly invocation: {
    readonly id: string;
    readonly key: string;
    readonly retry: number;
    readonly startedAt: string;
  };
  readonly sleep: (ms: number) => Promise<void>;
  readonly resumeUrl: (wait: string) => Promise<string>;
  readonly resume: (
    run: { dag: string; name: unknown },
    wait: string,
    value: unknown,
  ) => Promise<void>;
}

export type Sender = (
  url: string,
  request: {
    method: string;
    headers: Headers;
    body: BodyInit | null;
    stopAt302: boolean;
    judgeBody: boolean;
    once: boolean;
    signal: AbortSignal | null;
  },
) => Promise<Response>;

export interface Scope {
  readonly cloud: FormCloud;
  /** The editor's example has one that sends nothing. */
  readonly sender?: Sender | undefined;
  readonly item: unknown;
  /** By the names in a form's `from`. */
  readonly results: Map<string | null, unknown>;
  readonly ofCaller?: StoredForm['ofCaller'];
  /** An empty string counts as missing, unless its chip allows it. */
  readonly isInUrl?: boolean;
  /** When the call's time is up, by `performance.now()`. The first block that sends sets it. */
  readonly deadlineMs?: number | undefined;
  /** A request fails shortly before the deadline, so that the call can still return what it has done. */
  readonly endsInTime?: boolean;
  /**
   * Its idempotency keys are the same in every run, so the server keeps a response until a run commits it.
   */
  readonly hasLastingKeys?: boolean;
}

export type Sources = Pick<Scope, 'results' | 'ofCaller'>;

// The list form.from names the node whose result comes into each of from1 to from8.
export function scopeOf(
  form: StoredForm | string,
  item: unknown,
  sources: readonly unknown[],
  cloud: FormCloud,
): Scope {
  if (typeof form === 'string')
    throw new TypeError(
      'The endpoint’s path has a parameter {form}, which blocks need. Rename it.',
    );
  const { from = [], ofCaller } = form;
  return { cloud, item, ofCaller, results: new Map(from.map((name, at) => [name, sources[at]])) };
}
