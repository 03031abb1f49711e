/**
 * Refuses the deploy of a definition whose edition allows no declaration without effect.
 */
import type { BundleImported } from '@stormglass/contract';
import {
  type DeclarationWarning,
  type Failure,
  ineffectiveOfDag,
  ineffectiveOfFunction,
  ineffectiveOfIndex,
  isRefusedIn,
  type NamedIndex,
} from '@stormglass/core';
import type { Drafts } from './import-plan.ts';

/** A definition of a bundle, and the warnings of saving it. */
interface Reviewed {
  readonly kind: 'function' | 'dag' | 'trigger' | 'index';
  readonly name: string;
  readonly edition?: number | undefined;
  readonly warnings: readonly (DeclarationWarning & { readonly node?: string | undefined })[];
}

const TOLD_MAX = 20;

type Declared = Pick<Drafts, 'functions' | 'dags' | 'triggers'> & {
  readonly indexes: readonly (NamedIndex & Pick<Reviewed, 'edition'>)[];
};

const reviewsOf = (
  { functions, dags, triggers, indexes }: Declared,
  { triggerWarnings = [] }: BundleImported,
): Reviewed[] => [
  ...functions.map((one): Reviewed => ({
    ...one,
    kind: 'function',
    warnings: ineffectiveOfFunction(one),
  })),
  ...dags.map((one): Reviewed => ({ ...one, kind: 'dag', warnings: ineffectiveOfDag(one) })),
  ...triggers.map((one): Reviewed => ({
    ...one,
    kind: 'trigger',
    warnings: triggerWarnings.filter(({ trigger }) => trigger === one.name),
  })),
  ...indexes.map((one): Reviewed => ({ ...one, kind: 'index', warnings: ineffectiveOfIndex(one) })),
];

/** @param planned the answer of the bundle's plan, which has looked at its triggers with their targets */
export function refusalOfIneffective(
  declared: Declared,
  planned: BundleImported,
): Failure | undefined {
  const found = reviewsOf(declared, planned).flatMap((one) =>
    one.warnings
      .filter((warning) => isRefusedIn(one, warning))
      .map((warning) => ({
        ...warning,
        owner: one,
        path: `${one.kind === 'index' ? 'indexes' : `${one.kind}s`}/${one.name}`,
      })),
  );
  const [first] = found;
  if (first === undefined) return undefined;
  const lines = found
    .slice(0, TOLD_MAX)
    .map(({ path, detail, id }) => `${path}: ${detail} [${id}]`);
  const more = found.length > TOLD_MAX ? [`There are ${found.length - TOLD_MAX} more.`] : [];
  const { kind, name } = first.owner;
  const subject = found.length === 1 ? 'A declaration' : `${found.length} declarations`;
  return {
    type: 'ineffective-declaration',
    detail: [`${subject} can never take effect, so nothing has changed.`, ...lines, ...more].join(
      '\n',
    ),
    names: [...new Set(found.map(({ path }) => path))],
    ...(kind !== 'index' && { [kind]: name }),
    node: first.node,
  };
}
