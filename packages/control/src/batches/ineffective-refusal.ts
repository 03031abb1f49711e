/**
 * Refuses to deploy a definition with a declaration that can have no effect.
 */
import type { BundleImported } from '@stormglass/contract';
import {
  type DeclarationWarning,
  type Failure,
  ineffectiveOfDag,
  ineffectiveOfFunction,
  ineffectiveOfIndex,
  isIneffective,
  type NamedIndex,
} from '@stormglass/core';
import type { Drafts } from './import-plan.ts';

/** A definition of a bundle, and the warnings of saving it. */
interface Reviewed {
  readonly kind: 'function' | 'dag' | 'trigger' | 'index';
  readonly name: string;
  readonly warnings: readonly (DeclarationWarning & { readonly node?: string | undefined })[];
}

const LISTED_MAX = 20;

type Declared = Pick<Drafts, 'functions' | 'dags' | 'triggers'> & {
  readonly indexes: readonly NamedIndex[];
};

const reviewsOf = (
  { functions, dags, triggers, indexes }: Declared,
  { triggerWarnings = [] }: BundleImported,
): Reviewed[] => [
  ...functions.map((fn): Reviewed => ({
    ...fn,
    kind: 'function',
    warnings: ineffectiveOfFunction(fn),
  })),
  ...dags.map((dag): Reviewed => ({ ...dag, kind: 'dag', warnings: ineffectiveOfDag(dag) })),
  ...triggers.map((definition): Reviewed => ({
    ...definition,
    kind: 'trigger',
    warnings: triggerWarnings.filter(({ trigger }) => trigger === definition.name),
  })),
  ...indexes.map((index): Reviewed => ({
    ...index,
    kind: 'index',
    warnings: ineffectiveOfIndex(index),
  })),
];

/** @param planned the result of planning the bundle, which has checked its triggers against their targets */
export function checkIneffectiveSettings(
  declared: Declared,
  planned: BundleImported,
): Failure | undefined {
  const found = reviewsOf(declared, planned).flatMap((review) =>
    review.warnings
      .filter((warning) => isIneffective(warning))
      .map((warning) => ({
        ...warning,
        owner: review,
        path: `${review.kind === 'index' ? 'indexes' : `${review.kind}s`}/${review.name}`,
      })),
  );
  const [first] = found;
  if (first === undefined) return undefined;
  const lines = found
    .slice(0, LISTED_MAX)
    .map(({ path, detail, id }) => `${path}: ${detail} [${id}]`);
  const more = found.length > LISTED_MAX ? [`There are ${found.length - LISTED_MAX} more.`] : [];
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
