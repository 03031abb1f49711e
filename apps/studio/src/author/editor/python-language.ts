/** Python in the editor: grammar, completions, hover, marks and ports. Loaded when Python is first shown. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import {
  globalCompletion,
  localCompletionSource,
  python,
  pythonLanguage,
} from '@codemirror/lang-python';
import { indentUnit } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import {
  type CloudMember,
  cloudMembers,
  latticeMembers,
  pythonCloudMembers,
  pythonLatticeMembers,
  type PythonMember,
} from '@stormglass/core';
import type { SourceError } from '@stormglass/functions/check';
import { readPython } from '@stormglass/functions/python';
import type { Callee } from '../../base/document/callees.ts';
import { cloudCompletion } from './completion.ts';
import { memberHover } from './hover.ts';

type Rows<Row> = Readonly<Record<string, Row>>;

const membersOf = (rows: Rows<PythonMember>, shared: Rows<CloudMember>): Rows<CloudMember> =>
  Object.fromEntries(
    Object.entries(rows).map(([id, row]) => [
      row.name,
      { ...row, description: row.description ?? shared[id]?.description ?? '' },
    ]),
  );

const members = {
  cloud: membersOf(pythonCloudMembers, cloudMembers),
  lattice: membersOf(pythonLatticeMembers, latticeMembers),
};

/** The names of the source and of the language. They would crowd out the members after a dot. */
function completeNames(context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/\.?\w*/u);
  if (word?.text.startsWith('.') === true) return null;
  const found = [localCompletionSource(context), globalCompletion(context)].flatMap((result) =>
    result === null || result instanceof Promise ? [] : result,
  );
  const options: Completion[] = found.flatMap((one) => one.options);
  return found[0] === undefined ? null : { from: found[0].from, options, validFor: /^\w*$/u };
}

export const completions = [cloudCompletion(members), completeNames];

/** A block that mixes two indentations is a syntax error, so new lines take that of the source. */
export const extensionFor = (source: string): Extension => [
  python(),
  indentUnit.of(/:[ \t\r]*\n(\t| +)\S/u.exec(source)?.[1] ?? '    '),
  memberHover(members),
];

function errorAt(source: string, offset: number, message: string): SourceError {
  const lines = source.slice(0, offset).split('\n');
  return { message, line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

const letters = (name: string): string => name.replaceAll('_', '').toLowerCase();

/**
 * The first syntax error, or else each member that `cloud` lacks.
 *
 * @param isSyntaxKnown whether CPython has judged this text. The editor's parser rejects some valid code.
 */
export function findSourceErrors(source: string, isSyntaxKnown: boolean): readonly SourceError[] {
  const unknown: SourceError[] = [];
  let hasCloud = false;
  const cursor = pythonLanguage.parser.parse(source).cursor();
  while (cursor.next()) {
    const { type, from, to, node } = cursor;
    if (type.isError && !isSyntaxKnown)
      return [errorAt(source, from, 'This looks like a syntax error.')];
    const word = type.name.endsWith('Name') ? source.slice(from, to) : '';
    hasCloud ||= word === 'cloud' && node.parent?.name === 'ParamList';
    if (!hasCloud || type.name !== 'PropertyName' || Object.hasOwn(members.cloud, word)) continue;
    if (source.slice(node.parent?.from, from) !== 'cloud.') continue;
    const meant = Object.keys(members.cloud).find((name) => letters(name) === letters(word));
    const error = errorAt(source, from, `cloud has no ${word}.`);
    unknown.push({ ...error, length: word.length, ...(meant && { meant }) });
  }
  return unknown;
}

/** `undefined` while the source has no function to call. */
export function signatureOf(
  source: string,
  named: Parameters<typeof readPython>[1],
): Callee | undefined {
  const entry = readPython(source, named);
  if (!entry.ok) return undefined;
  const { parameters, cloudPosition } = entry.value;
  return {
    parameters: parameters.map(({ name }) => name),
    optional: parameters.filter(({ required }) => !required).map(({ name }) => name),
    usesCloud: cloudPosition !== undefined,
  };
}
