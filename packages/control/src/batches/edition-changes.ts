/**
 * Says how the definitions of a bundle behave differently because their edition changes.
 */
import type { BundleImported } from '@stormglass/contract';
import {
  editionChangesOf,
  traitsOfFunction,
  traitsOfTrigger,
  type DefinitionTrait,
  type WithEdition,
} from '@stormglass/core';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import { type Lookup, reachOf } from '../catalog/invoked-names.ts';
import type { Definition } from '../protocol/program.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import type { Change } from './batch-writer.ts';

type EditionChanges = NonNullable<BundleImported['editionChanges']>;

interface Changes {
  readonly functions: Iterable<Change<FunctionDraft>>;
  readonly dags: Iterable<Change<DagDraft>>;
  readonly triggers: Iterable<Change<NamedBody>>;
  /** The definitions after the change. */
  readonly find: Lookup;
  /** Whether the endpoint has a port that is closed, or would be in the newest edition. */
  readonly hasPortsWithValue: (trigger: NamedBody) => boolean;
}

const changesIn = <Draft extends { readonly name: string }>(
  list: string,
  changes: Iterable<Change<Draft>>,
  settingsOf: (draft: Draft) => WithEdition,
  traitsOf: (draft: Draft) => readonly DefinitionTrait[],
): EditionChanges =>
  [...changes].flatMap(({ draft, before }) =>
    before === undefined || settingsOf(before).edition === settingsOf(draft).edition
      ? []
      : editionChangesOf(traitsOf(draft), settingsOf(before), settingsOf(draft)).map(
          ({ setting, detail, otherwise }) => ({
            name: `${list}/${draft.name}`,
            setting,
            detail:
              otherwise === undefined
                ? detail
                : `${detail} To keep it as it was, set ${otherwise}.`,
          }),
        ),
  );

const traitsOfReach = (root: Definition, find: Lookup): DefinitionTrait[] =>
  reachOf(root, find).dags.some(({ nodes }) => nodes.some(({ shield }) => shield))
    ? ['runs-shield']
    : [];

export const editionChangesIn = ({
  functions,
  dags,
  triggers,
  find,
  hasPortsWithValue,
}: Changes): EditionChanges => [
  ...changesIn(
    'functions',
    functions,
    (one) => one,
    (fn) => [
      ...traitsOfFunction({ ...fn, usesCloud: fn.cloudPosition !== undefined }),
      ...traitsOfReach({ ...fn, version: 0 }, find),
    ],
  ),
  ...changesIn(
    'dags',
    dags,
    (one) => one,
    (one) => ['dag', ...traitsOfReach({ ...one, version: 0 }, find)],
  ),
  ...changesIn(
    'triggers',
    triggers,
    (one) => ({ ...one, ...one.http }),
    (one) => traitsOfTrigger(one, hasPortsWithValue(one)),
  ),
];
