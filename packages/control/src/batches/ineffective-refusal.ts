/**
 * Refuses to save a definition with a declaration that can have no effect.
 */
import {
  type DeclarationWarning,
  type Failure,
  ineffectiveOfDag,
  ineffectiveOfFunction,
  ineffectiveOfIndex,
  isIneffective,
  type NamedIndex,
  signaturesOf,
} from '@stormglass/core';
import type { Catalog } from '../catalog/catalog.ts';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import { warningsOfErrorTypes } from '../catalog/error-types.ts';
import { starts } from '../catalog/invoked-names.ts';
import { unusedSettingsOf } from '../catalog/setting-warnings.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { reviewOfTrigger, type SpaceContext } from '../triggers/trigger-warnings.ts';
import type { Triggers } from '../triggers/triggers.ts';
import type { Drafts } from './import-plan.ts';

/** A definition that is being saved, and its warnings. */
interface Reviewed {
  readonly kind: 'function' | 'dag' | 'trigger' | 'index';
  readonly name: string;
  readonly warnings: readonly (DeclarationWarning & { readonly node?: string | undefined })[];
}

const LISTED_MAX = 20;

/** The valid definitions that are being saved, and the names that are deleted with them. */
type Declared = Partial<Pick<Drafts, 'functions' | 'dags' | 'triggers' | 'removed'>> & {
  readonly indexes?: readonly NamedIndex[];
};

interface Space {
  readonly catalog: Pick<Catalog, 'functions' | 'dags'>;
  readonly triggers: Pick<Triggers, 'all' | 'bodyOf'>;
}

function after<One extends { readonly name: string }>(
  present: readonly One[],
  saved: readonly One[] = [],
  removed: readonly string[] = [],
): Map<string, One> {
  const all = new Map([...present, ...saved].map((one) => [one.name, one]));
  for (const name of removed) all.delete(name);
  return all;
}

async function reviewsOf(
  turns: ControlPorts['turns'],
  { catalog, triggers }: Space,
  declared: Declared,
): Promise<Reviewed[]> {
  const { removed } = declared;
  const functions = after<FunctionDraft>(
    catalog.functions.all(),
    declared.functions,
    removed?.functions,
  );
  const dags = after<DagDraft>(catalog.dags.all(), declared.dags, removed?.dags);
  const all = [...functions.values(), ...dags.values()];
  const space: SpaceContext = {
    function: (name) => {
      const draft = functions.get(name) ?? catalog.functions.find(name);
      return draft && { version: 0, ...draft };
    },
    dag: (name) => {
      const draft = dags.get(name) ?? catalog.dags.find(name);
      return draft && { version: 0, ...draft };
    },
    all: () => all,
  };
  const hasOwnRuns = (callee: DagDraft | FunctionDraft): boolean => {
    const kind = 'nodes' in callee ? 'dag' : 'function';
    const stored = triggers.all().map((one) => ({ ...triggers.bodyOf(one), name: one.name }));
    const starters = [
      ...after<NonNullable<Declared['triggers']>[number]>(
        stored,
        declared.triggers,
        removed?.triggers,
      ).values(),
      ...all.map(({ onFailure }) => onFailure),
    ];
    return (
      starters.some((starter) => starter?.[kind] === callee.name) ||
      functions.values().some((caller) => starts(caller, callee.name))
    );
  };
  const saved = [...(declared.functions ?? []), ...(declared.dags ?? [])];
  const isSaved = new Set(saved);
  const withSettings = all.filter(({ limits, onFailure }) => (limits ?? onFailure) !== undefined);
  const unused = await mapInSlices(turns, withSettings, (callee) => {
    const found = (isSaved.has(callee) ? all : saved).flatMap((user): Reviewed | [] => {
      const warnings = unusedSettingsOf(user, callee);
      const owner = isSaved.has(user) ? user : callee;
      return warnings.length === 0
        ? []
        : { kind: 'nodes' in owner ? 'dag' : 'function', name: owner.name, warnings };
    });
    return found.length > 0 && hasOwnRuns(callee) ? [] : found;
  });
  const signatureOf = signaturesOf(space.function, space.dag);
  return [
    ...(await mapInSlices(turns, saved, (one): Reviewed => ({
      kind: 'nodes' in one ? 'dag' : 'function',
      name: one.name,
      warnings: [
        ...('nodes' in one
          ? ineffectiveOfDag(one, signatureOf, space.dag)
          : ineffectiveOfFunction(one)),
        ...warningsOfErrorTypes(one),
      ],
    }))),
    ...unused.flat(),
    ...(await mapInSlices(turns, declared.triggers ?? [], (body): Reviewed => ({
      kind: 'trigger',
      name: body.name,
      warnings: reviewOfTrigger(body, space).warnings,
    }))),
    ...(declared.indexes ?? []).map((index): Reviewed => ({
      kind: 'index',
      name: index.name,
      warnings: ineffectiveOfIndex(index),
    })),
  ];
}

export async function refusalOfDeclarations(
  turns: ControlPorts['turns'],
  space: Space,
  declared: Declared,
): Promise<Failure | undefined> {
  const found = (await reviewsOf(turns, space, declared)).flatMap((review) =>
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
    detail: [`${subject} cannot work as written, so nothing has changed.`, ...lines, ...more].join(
      '\n',
    ),
    names: [...new Set(found.map(({ path }) => path))],
    ...(kind !== 'index' && { [kind]: name }),
    node: first.node,
  };
}
