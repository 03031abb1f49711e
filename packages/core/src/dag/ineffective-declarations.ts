/**
 * The declarations that can never take effect (docs/guides/deploying.md#ineffective-declarations). Every
 * way of saving refuses them. Do not list a declaration here if it might take effect in
 * some case.
 */
import { twoShapesOf } from './sub-dag-warnings.ts';
import { msOfIsoTime } from '../text/iso-time.ts';
import { VALUE_FIELD, type KeyIndex } from '../query/key-index.ts';
import { findPathError } from '../text/value-path.ts';
import type { DagShape } from './dag-shape.ts';
import type { FunctionDefinition } from './dag.ts';
import { edgeWarningsOf } from './edge-warnings.ts';
import type { DagOf, SignatureOf } from './signature.ts';
import { unreadAnswersOf } from './wait-problems.ts';
import type { DagSettings, FunctionSettings } from './settings.ts';
import { describeDagProblem, findConditionWarnings } from './validate-dag.ts';
import { warningOfWhen } from './on-failure.ts';

/** By the declaration's id, which is public. The command line detects two more kinds. */
const REMEDIES = {
  'unreadable-path':
    'Write it as in items[0].sku. Put a name with special characters in quotes, as in ["-at"].',
  'pattern-as-prefix': 'Use the characters before the pattern as the prefix.',
  'invalid-condition': 'Correct the condition.',
  'invalid-until': 'Write a time such as "2030-01-31T12:00:00Z", or give the wait a "timeoutMs".',
  'ignored-time-zone':
    "Name the zone where a date is formatted, with timeZone or Python's ZoneInfo, and call the variable TIME_ZONE.",
  'misplaced-setting': 'Remove it.',
  'unknown-port': 'Correct the name, or remove it.',
  'unfilled-port': 'Give it a default, or a value in the trigger\'s "arguments".',
  'unread-change': 'Take the parameter change, and read its members.',
  'two-shapes': 'Connect them to a single final node.',
  'ignored-auth-level': 'Set "auth": "api-key", or change the authLevel to anonymous.',
  'unused-setting':
    'Move the setting, begin that work with cloud.start, or first give it a trigger of its own.',
  'unread-answer': 'Give the edge a condition on the answer, or pass the answer on.',
  'outvoted-edge':
    'Set "required": true on each edge that the node always needs, or "required": false on each edge of which one is enough.',
  'never-runs': 'Remove "required" from edges that are alternatives.',
  'ambiguous-port': 'Rename one of the two parameters, or name the port in the trigger\'s "open".',
};

type DeclarationId = keyof typeof REMEDIES;

/**
 * A warning reported when a definition is saved. Only warnings about ineffective declarations have an `id`.
 */
export interface DeclarationWarning {
  readonly id?: string | undefined;
  readonly detail: string;
}

/** @param finding a sentence that describes the problem; the remedy is appended to it */
export const ineffective = (id: DeclarationId, finding: string): DeclarationWarning => ({
  id,
  detail: `${finding} ${REMEDIES[id]}`,
});

/** Whether saving refuses the definition for this warning. */
export const isIneffective = ({ id = '' }: DeclarationWarning): boolean =>
  Object.hasOwn(REMEDIES, id);

/** @param what names the field that has the path, and begins a sentence */
export function warningsOfPath(what: string, path: string | undefined): DeclarationWarning[] {
  const error = path === undefined ? undefined : findPathError(path);
  return error === undefined
    ? []
    : [ineffective('unreadable-path', `${what} is ${JSON.stringify(path)}, but ${error}.`)];
}

/** A glob, a parameter as in Firestore, a regular expression, or SQL's LIKE. */
const PATTERN = /\.?\*|\{\w+(?:=\*+)?\}|^\^|[$%?]$/u;

/** @param effect what the keys under the prefix do, such as `start a run` */
export function warningsOfPrefix(prefix: string, effect: string): DeclarationWarning[] {
  if (!PATTERN.test(prefix)) return [];
  const plain = prefix.replace(/^\^/u, '').split(PATTERN)[0];
  const finding =
    `The prefix ${JSON.stringify(prefix)} is not a pattern: only keys that begin with ` +
    `exactly these characters ${effect}, and not all that begin with ` +
    `${JSON.stringify(plain)}.`;
  return [ineffective('pattern-as-prefix', finding)];
}

export const ineffectiveOfIndex = ({ prefix, fields }: KeyIndex): DeclarationWarning[] => [
  ...warningsOfPrefix(prefix, 'are in the index'),
  ...fields.flatMap((field) => (field === VALUE_FIELD ? [] : warningsOfPath('A field', field))),
];

/** Checks the value that a definition gives to a wait's `until` port. `null` means no time limit. */
export function warningsOfUntil(node: string, until: unknown): DeclarationWarning[] {
  const isReference = typeof until === 'object' && until !== null && '$ref' in until;
  if (until === undefined || until === null || isReference || msOfIsoTime(until) !== undefined)
    return [];
  const finding = `until of ${node} is ${JSON.stringify(until).slice(0, 40)}, which is not a time, so the wait fails.`;
  return [ineffective('invalid-until', finding)];
}

const warningsOfSettings = ({
  limits = [],
  onFailure,
  runName,
}: DagSettings): DeclarationWarning[] => [
  ...warningsOfPath('"runName"', runName),
  ...limits.flatMap(({ key }) => warningsOfPath('The key of a limit', key)),
  ...[warningOfWhen(onFailure) ?? []]
    .flat()
    .map((finding) => ineffective('invalid-condition', finding)),
];

/** @param dag is valid */
export const ineffectiveOfDag = (
  dag: DagSettings & DagShape,
  signatureOf: SignatureOf,
  dagOf: DagOf,
): (DeclarationWarning & { readonly node?: string })[] => [
  ...findConditionWarnings(dag).map((error) =>
    ineffective('invalid-condition', describeDagProblem(error)),
  ),
  ...edgeWarningsOf(dag, signatureOf).flatMap(({ id, node, detail }) =>
    id === undefined ? [] : { ...ineffective(id, detail), node },
  ),
  ...twoShapesOf(dag, signatureOf, dagOf).map(({ node, detail }) => ({
    ...ineffective('two-shapes', detail),
    node,
  })),
  ...unreadAnswersOf(dag, signatureOf, dagOf).map(({ node, detail }) => ({
    ...ineffective('unread-answer', detail),
    node,
  })),
  ...warningsOfSettings(dag),
  ...dag.nodes.flatMap(({ id, eachKey, wait, arguments: args }) =>
    [
      ...(eachKey === '.' ? [] : warningsOfPath(`"eachKey" of ${id}`, eachKey)),
      ...(wait === undefined ? [] : warningsOfUntil(id, args?.['until'])),
    ].map((warning) => ({ ...warning, node: id })),
  ),
];

const UTC = /^:?(?:Etc\/)?(?:UTC|GMT|Universal|Zulu|Z)?0?$/iu;

const OF_PYTHON = {
  keepWarm: 'whose instances start in milliseconds',
  annotations: 'whose types are gone when it runs',
  locked: 'whose packages are bundled',
};

export function ineffectiveOfFunction(
  definition: FunctionSettings &
    Pick<FunctionDefinition, 'env'> & { readonly language?: string | undefined },
): DeclarationWarning[] {
  const { env: { TZ: zone } = {}, language } = definition;
  const misplaced = Object.entries(language === 'python' ? {} : OF_PYTHON)
    .filter(([name]) => Reflect.get(definition, name) !== undefined)
    .map(([name, reason]) => `\`${name}\` has no effect on JavaScript, ${reason}.`);
  return [
    ...warningsOfSettings(definition),
    ...(zone === undefined || (typeof zone === 'string' && UTC.test(zone))
      ? []
      : [
          ineffective(
            'ignored-time-zone',
            "The variable TZ has no effect: a function's time zone is UTC.",
          ),
        ]),
    ...misplaced.map((finding) => ineffective('misplaced-setting', finding)),
  ];
}
