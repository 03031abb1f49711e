/**
 * Editions: the defaults that a function, a DAG or a trigger has by its field `edition`
 * (docs/reference/editions.md). Code asks {@link settingOf} for a setting, and never for the edition. The rows
 * of a released edition never change.
 */

/** Oldest first. */
export const editions = [2027] as const;
export type Edition = (typeof editions)[number];
export const NEWEST_EDITION: Edition = 2027;

/** The ports of a DAG that a caller may fill although they have a value: each as `node.port`, or all. */
export type OpenedPorts = '*' | readonly string[];

/** Which arguments of a Python function get their annotated type: all, an endpoint's plain texts, or none. */
export const annotationRules = ['convert', 'endpoints', 'ignore'] as const;
export type AnnotationRule = (typeof annotationRules)[number];

type Strictness = 'warn' | 'fail';

/** The settings whose default depends on the edition. */
interface EditionSettings {
  /** `undefined` commits, with a warning. */
  readonly rollbackOn4xx: boolean | undefined;
  readonly rollbackOn5xx: boolean;
  readonly open: OpenedPorts;
  /** A `cloud.update` of an expiring value that has neither `ttlMs` nor `keepTtl`. */
  readonly unstatedExpiry: Strictness;
  readonly annotations: AnnotationRule;
  /** A value that JSON would change, and a hash of a secret's placeholder. */
  readonly inexactValues: Strictness;
  /** A deploy of a declaration that can never take effect. */
  readonly deadDeclarations: Strictness;
}

/** The definitions to which a row applies. One definition is of several kinds. */
export type DefinitionTrait =
  | 'function'
  | 'python'
  | 'dag'
  | 'trigger'
  | 'endpoint'
  | 'dag-endpoint'
  | 'folder';

interface Row<Value> {
  readonly of: readonly DefinitionTrait[];
  /** The default of a definition that has no edition, or an earlier one. */
  readonly before: Value;
  readonly since: Edition;
  readonly value: Value;
  /** What a definition does with `value`, and with `before`. Each is a sentence. */
  readonly texts: readonly [withValue: string, withBefore: string];
}

const editionTable: { readonly [Name in keyof EditionSettings]: Row<EditionSettings[Name]> } = {
  rollbackOn4xx: {
    of: ['endpoint'],
    before: undefined,
    since: 2027,
    value: true,
    texts: [
      'A response of 400 to 499 commits nothing, unless you set "rollbackOn4xx": false.',
      "A response of 400 to 499 commits the run's writes.",
    ],
  },
  rollbackOn5xx: {
    of: ['endpoint'],
    before: false,
    since: 2027,
    value: true,
    texts: [
      'A response of 500 to 599 fails the run and commits nothing, unless you set "rollbackOn5xx": false.',
      "A response of 500 to 599 commits the run's writes.",
    ],
  },
  open: {
    of: ['dag-endpoint'],
    before: '*',
    since: 2027,
    value: [],
    texts: [
      'The caller fills only the ports that have no value otherwise, and those that "open" names.',
      'The caller can fill every port that no edge fills.',
    ],
  },
  unstatedExpiry: {
    of: ['function'],
    before: 'warn',
    since: 2027,
    value: 'fail',
    texts: [
      'cloud.update of a value that expires throws, unless it has ttlMs or keepTtl.',
      'cloud.update without ttlMs or keepTtl drops the expiry of a value.',
    ],
  },
  annotations: {
    of: ['python'],
    before: 'endpoints',
    since: 2027,
    value: 'convert',
    texts: [
      'Every argument gets the type of its annotation, unless you set "annotations": "ignore".',
      'Annotations convert only numbers and truth values, and only in the runs of an endpoint.',
    ],
  },
  inexactValues: {
    of: ['python'],
    before: 'warn',
    since: 2027,
    value: 'fail',
    texts: [
      "A Decimal that would lose digits, two keys that are one in JSON, and a hash of a secret's placeholder raise an error.",
      "A Decimal that loses digits, two keys that are one in JSON, and a hash of a secret's placeholder only log a warning.",
    ],
  },
  deadDeclarations: {
    of: ['folder'],
    before: 'warn',
    since: 2027,
    value: 'fail',
    texts: [
      'A deploy fails on a declaration that can never take effect.',
      'A deploy only warns of a declaration that can never take effect.',
    ],
  },
};

export type EditionSettingName = keyof EditionSettings;

type Stated = { readonly [Name in EditionSettingName]?: EditionSettings[Name] | undefined };

/** A definition, or the part of it that has the settings of the table. */
export type WithEdition = { readonly edition?: number | undefined } & Stated;

const hasRow = ({ edition = 0 }: WithEdition, name: EditionSettingName): boolean =>
  edition >= editionTable[name].since;

/** The value that the definition states, or else the default of its edition. */
export function settingOf<Name extends EditionSettingName>(
  definition: WithEdition,
  name: Name,
): EditionSettings[Name] {
  const stated: Stated = definition;
  const own: EditionSettings[Name] | undefined = stated[name];
  const row = editionTable[name];
  return own ?? (hasRow(definition, name) ? row.value : row.before);
}

const isName = (name: string): name is EditionSettingName => Object.hasOwn(editionTable, name);

export const editionSettingNames: readonly EditionSettingName[] =
  Object.keys(editionTable).filter(isName);

export interface EditionChange {
  readonly setting: EditionSettingName;
  readonly detail: string;
}

/**
 * The rows by which a definition behaves differently after its edition has changed. A setting that it
 * states afterwards is no matter of the edition, and one that it has stated before may have had that value.
 */
export function editionChangesOf(
  traits: readonly DefinitionTrait[],
  before: WithEdition,
  after: WithEdition,
): EditionChange[] {
  return editionSettingNames.flatMap((setting) => {
    const { of, texts } = editionTable[setting];
    const isChanged =
      of.some((trait) => traits.includes(trait)) &&
      after[setting] === undefined &&
      hasRow(before, setting) !== hasRow(after, setting) &&
      JSON.stringify(settingOf(before, setting)) !== JSON.stringify(settingOf(after, setting));
    return isChanged ? { setting, detail: texts[hasRow(after, setting) ? 0 : 1] } : [];
  });
}
