/**
 * Editions: the defaults that a function, a DAG or a trigger selects with its `edition` field
 * (docs/reference/editions.md). Code reads a setting through {@link settingOf}, and never checks the edition
 * itself. The rows of a released edition never change.
 */

/** Oldest first. */
export const editions = [2027] as const;
export type Edition = (typeof editions)[number];
export const NEWEST_EDITION: Edition = 2027;

/**
 * The ports of a DAG that a caller may override even though they have a value: a list of `node.port`, or all.
 */
export type OpenedPorts = '*' | readonly string[];

/**
 * Which arguments of a Python function are converted to their annotated type: all, only plain strings from an
 * endpoint, or none.
 */
export const annotationRules = ['convert', 'endpoints', 'ignore'] as const;
export type AnnotationRule = (typeof annotationRules)[number];

/**
 * Whether to stop or send a request with an idempotency key that conflicts with an earlier request of its
 * run.
 */
export const mismatchRules = ['stop', 'send'] as const;
export type MismatchRule = (typeof mismatchRules)[number];

type Strictness = 'warn' | 'fail';

/** The settings whose default depends on the edition. */
interface EditionSettings {
  /** Whether a 4xx response rolls back the run. With `undefined`, the run commits with a warning. */
  readonly rollbackOn4xx: boolean | undefined;
  readonly rollbackOn5xx: boolean;
  readonly open: OpenedPorts;
  /** Functions see the public address of the endpoints instead of the raw `Host` header. */
  readonly publicAddress: boolean;
  /** A text body is decoded with its declared charset, and `request.bytes` contains the raw bytes. */
  readonly decodeCharset: boolean;
  /** How to treat a `cloud.update` of an expiring value that passes neither `ttlMs` nor `keepTtl`. */
  readonly unstatedExpiry: Strictness;
  readonly annotations: AnnotationRule;
  /** How to treat a value that JSON encoding would change, or hashing a secret's placeholder. */
  readonly inexactValues: Strictness;
  /**
   * Which git ignore rules `deploy` applies to data files: all, or only the plain patterns in `.gitignore`.
   */
  readonly gitRules: 'plain' | 'all';
  readonly onMismatch: MismatchRule;
  /** The final status of a run that fails while a shield is delaying its cancellation. */
  readonly pendingCancellation: 'fail' | 'cancel';
  /** Failure triggers are also notified of runs that did not fail but need attention. */
  readonly toldOfSucceeded: boolean;
  /** How a deploy treats a declaration that can never take effect. */
  readonly ineffectiveDeclarations: Strictness;
}

/** The kinds of definition to which a row can apply. A definition can have several of these traits. */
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
  /** The default for a definition with no edition, or with an edition before `since`. */
  readonly before: Value;
  readonly since: Edition;
  readonly value: Value;
  /** Two sentences that describe the behavior with `value` and with `before`. */
  readonly texts: readonly [withValue: string, withBefore: string];
  /** The setting, in JSON syntax, that preserves the old behavior. */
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
      'The caller can fill only the ports that have no other value.',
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
      "A function's address comes from ENDPOINTS_URL, or else from X-Forwarded-Host.",
      "A function's address comes from the Host header, and is localhost for scheduled runs.",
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
      'A text body is read as UTF-8, or as bytes if it is not valid UTF-8.',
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
      'Annotations convert only numbers and booleans, and only in the runs of an endpoint.',
    ],
    otherwise: '"annotations": "endpoints"',
  },
  inexactValues: {
    of: ['python'],
    before: 'warn',
    since: 2027,
    value: 'fail',
    texts: [
      'A Decimal that would lose digits, two keys that collide in JSON, and a hash of a ' +
        "secret's placeholder raise an error.",
      "A Decimal that loses digits, two keys that collide in JSON, and a hash of a secret's " +
        'placeholder only log a warning.',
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
      'A request that does not match an earlier attempt of its run is not sent.',
      'A request that does not match an earlier attempt of its run is sent, and the run is marked.',
    ],
    otherwise: '"onMismatch": "send"',
  },
  pendingCancellation: {
    of: ['runs-shield'],
    before: 'fail',
    since: 2027,
    value: 'cancel',
    texts: [
      'If a run fails while a shield delays its cancellation, it ends as cancelled.',
      'If a run fails while a shield delays its cancellation, it stays failed.',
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

/**
 * Only a function in the `ports` form declares whether it uses `cloud`. All other forms are assumed to use
 * it.
 */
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

/**
 * @param hasDefaults whether this is an endpoint whose DAG has a port with a value, which the edition would
 * close to callers
 */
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
  /** If the change turns the new default on: the setting that preserves the old behavior. */
  readonly otherwise?: string | undefined;
}

/**
 * Lists how a definition's behavior changes when its edition changes. A setting is left out if the new
 * definition sets it explicitly, or if the old definition already set it to the new default.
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
