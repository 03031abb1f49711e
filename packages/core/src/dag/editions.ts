/**
 * Editions: the defaults that a function, a DAG or a trigger has by its field `edition`
 * (docs/reference/editions.md). Code asks {@link settingOf} for a setting, and never for the edition. The
 * rows of a released edition never change.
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

/** The disposition of a keyed request that does not fit an earlier one of its run: held back, or sent. */
export const mismatchRules = ['stop', 'send'] as const;
export type MismatchRule = (typeof mismatchRules)[number];

type Strictness = 'warn' | 'fail';

/** The settings whose default depends on the edition. */
interface EditionSettings {
  /** `undefined` commits, with a warning. */
  readonly rollbackOn4xx: boolean | undefined;
  readonly rollbackOn5xx: boolean;
  readonly open: OpenedPorts;
  /**
   * A function gets the address at which callers reach the endpoints, and not the header `Host` as it came.
   */
  readonly publicAddress: boolean;
  /** A text body is read in the character set that it states, and `request.bytes` has what was sent. */
  readonly decodeCharset: boolean;
  /** A `cloud.update` of an expiring value that has neither `ttlMs` nor `keepTtl`. */
  readonly unstatedExpiry: Strictness;
  readonly annotations: AnnotationRule;
  /** A value that JSON would change, and a hash of a secret's placeholder. */
  readonly inexactValues: Strictness;
  /** The rules of git by which `deploy` leaves out data: all, or the plain patterns of a `.gitignore`. */
  readonly gitRules: 'plain' | 'all';
  readonly onMismatch: MismatchRule;
  /** The end of a run that fails while a shield holds back its cancellation. */
  readonly pendingCancellation: 'fail' | 'cancel';
  /** A failure trigger is also notified of the other runs that need attention. */
  readonly toldOfSucceeded: boolean;
  /** A deploy of a declaration that can never take effect. */
  readonly ineffectiveDeclarations: Strictness;
}

/** The definitions to which a row applies. One definition is of several kinds. */
export type DefinitionTrait =
  | 'function'
  | 'uses-cloud'
  | 'python'
  | 'dag'
  | 'runs-shield'
  | 'trigger'
  | 'endpoint'
  | 'endpoint-with-defaults'
  | 'schedule'
  | 'failure-trigger'
  | 'folder';

interface Row<Value> {
  readonly of: readonly DefinitionTrait[];
  /** The default of a definition that has no edition, or an earlier one. */
  readonly before: Value;
  readonly since: Edition;
  readonly value: Value;
  /** The behaviour with `value`, and with `before`. Each is a sentence. */
  readonly texts: readonly [withValue: string, withBefore: string];
  /** The setting with which a definition keeps its behaviour, as JSON has it. */
  readonly otherwise?: string;
}

const editionTable: { readonly [Name in keyof EditionSettings]: Row<EditionSettings[Name]> } = {
  rollbackOn4xx: {
    of: ['endpoint'],
    before: undefined,
    since: 2027,
    value: true,
    texts: [
      'A response of 400 to 499 commits nothing.',
      "A response of 400 to 499 commits the run's writes.",
    ],
    otherwise: '"rollbackOn4xx": false',
  },
  rollbackOn5xx: {
    of: ['endpoint'],
    before: false,
    since: 2027,
    value: true,
    texts: [
      'A response of 500 to 599 fails the run and commits nothing.',
      "A response of 500 to 599 commits the run's writes.",
    ],
    otherwise: '"rollbackOn5xx": false',
  },
  open: {
    of: ['endpoint-with-defaults'],
    before: '*',
    since: 2027,
    value: [],
    texts: [
      'The caller fills only the ports that have no value otherwise.',
      'The caller can fill every port that no edge fills.',
    ],
    otherwise: '"open": "*"',
  },
  publicAddress: {
    of: ['endpoint', 'schedule'],
    before: false,
    since: 2027,
    value: true,
    texts: [
      "A function's address is that of ENDPOINTS_URL, or else of X-Forwarded-Host.",
      "A function's address is that of the header Host, and localhost on a schedule.",
    ],
    otherwise: '"publicAddress": false',
  },
  decodeCharset: {
    of: ['endpoint'],
    before: false,
    since: 2027,
    value: true,
    texts: [
      'A text body is read in the charset that it states.',
      'A text body is read as UTF-8, and is bytes otherwise.',
    ],
    otherwise: '"decodeCharset": false',
  },
  unstatedExpiry: {
    of: ['uses-cloud'],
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
      'Every argument gets the type of its annotation.',
      'Annotations convert only numbers and truth values, and only in the runs of an endpoint.',
    ],
    otherwise: '"annotations": "endpoints"',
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
  gitRules: {
    of: ['python'],
    before: 'plain',
    since: 2027,
    value: 'all',
    texts: [
      'A deploy also leaves out the data that git ignores by .git/info/exclude, or by a class such as [[:digit:]].',
      'A deploy sends the data that git ignores only by .git/info/exclude, or by a class such as [[:digit:]].',
    ],
  },
  onMismatch: {
    of: ['function', 'dag'],
    before: 'send',
    since: 2027,
    value: 'stop',
    texts: [
      'A request that does not fit an earlier attempt of its run does not leave.',
      'A request that does not fit an earlier attempt of its run leaves, and the run is marked.',
    ],
    otherwise: '"onMismatch": "send"',
  },
  pendingCancellation: {
    of: ['runs-shield'],
    before: 'fail',
    since: 2027,
    value: 'cancel',
    texts: [
      'A run that fails while a shield holds back its cancellation is cancelled.',
      'A run that fails while a shield holds back its cancellation stays failed.',
    ],
  },
  toldOfSucceeded: {
    of: ['failure-trigger'],
    before: false,
    since: 2027,
    value: true,
    texts: [
      'The trigger is also notified of succeeded runs that need attention.',
      'The trigger is notified only of failed runs.',
    ],
  },
  ineffectiveDeclarations: {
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

type EditionSettingName = keyof EditionSettings;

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

const editionSettingNames: readonly EditionSettingName[] = Object.keys(editionTable).filter(isName);

/** Only a function with ports says whether it takes `cloud`. Every other form may reach it. */
export const traitsOfFunction = (definition: {
  readonly language: string;
  readonly usesCloud: boolean;
  readonly isHandler?: boolean | undefined;
  readonly runsAs?: string | undefined;
}): DefinitionTrait[] => {
  const { language, usesCloud, isHandler = false, runsAs = 'ports' } = definition;
  return [
    'function',
    ...(usesCloud || isHandler || runsAs !== 'ports' ? (['uses-cloud'] as const) : []),
    ...(language === 'python' ? (['python'] as const) : []),
  ];
};

/** @param hasDefaults it is the endpoint of a DAG that has a port which the edition closes */
export const traitsOfTrigger = (
  { http, schedule, failure }: Partial<Record<'http' | 'schedule' | 'failure', unknown>>,
  hasDefaults: boolean,
): DefinitionTrait[] => [
  'trigger',
  ...(http === undefined ? [] : (['endpoint'] as const)),
  ...(hasDefaults ? (['endpoint-with-defaults'] as const) : []),
  ...(schedule === undefined ? [] : (['schedule'] as const)),
  ...(failure === undefined ? [] : (['failure-trigger'] as const)),
];

interface EditionChange {
  readonly setting: EditionSettingName;
  readonly detail: string;
  /** For a definition that gets the row: the setting that keeps its behaviour. */
  readonly otherwise?: string | undefined;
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
    const { of, texts, otherwise } = editionTable[setting];
    const isChanged =
      of.some((trait) => traits.includes(trait)) &&
      after[setting] === undefined &&
      hasRow(before, setting) !== hasRow(after, setting) &&
      JSON.stringify(settingOf(before, setting)) !== JSON.stringify(settingOf(after, setting));
    if (!isChanged) return [];
    return hasRow(after, setting)
      ? { setting, detail: texts[0], otherwise }
      : { setting, detail: texts[1] };
  });
}
