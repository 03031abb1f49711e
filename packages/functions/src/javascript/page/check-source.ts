/**
 * Finds errors in a source without running it, for an editor. A separate entry of the package, so that a
 * page can load it when somebody writes code.
 */
import type { Failure, FunctionDefinition } from '@stormglass/core';
import { lowerText } from './lower-text.ts';
import { namesOf } from '../source/names.ts';
import { findAnyEntry } from '../source/platform-entry.ts';
import { LISTENING, platformGlobalsIn } from '../source/platform-globals.ts';
import { SourceFiles } from '../source/source-files.ts';
import { parseSource, type SourceText } from '../source/source-module.ts';
import type { SourceError } from './source-error.ts';
import { misusedCalls } from './misused-calls.ts';
import { stripTypes } from './strip-types.ts';
import { followCloud, unknownGlobals } from './unknown-names.ts';

export type { SourceError };

type Source = SourceText & Pick<FunctionDefinition, 'files' | 'env' | 'export' | 'form'>;

/** A failure without a place, such as a missing default export, is what unfinished code looks like. */
const sourceErrorsOf = ({ detail, file, line, column = 1 }: Failure): readonly SourceError[] =>
  line === undefined || file !== undefined ? [] : [{ message: detail, line, column }];

/** As on the server, only a project may have JSX, and its TypeScript enums and parameter properties. */
function parse(input: Source) {
  const { project, language, source } = input;
  const lowered = project && lowerText(project, '', source, language === 'typescript');
  return parseSource({ ...input, source: lowered ?? source }, stripTypes);
}

export function checkSyntax(input: Source): readonly SourceError[] {
  const parsed = parse(input);
  return parsed.ok ? [] : sourceErrorsOf(parsed.failure);
}

/** The first syntax error, or else what is wrong with the signature, each unknown name and each call. */
export function checkFunction(input: Source): readonly SourceError[] {
  const parsed = parse(input);
  if (!parsed.ok) return sourceErrorsOf(parsed.failure);
  const { program } = parsed.value;
  const names = namesOf(program);
  const entry = findAnyEntry(
    parsed.value,
    new SourceFiles(input.files, stripTypes, input.project),
    input,
  );
  const cloud = followCloud(names, entry.ok ? entry.value.cloud : undefined);
  const isScript = program.sourceType === 'script';
  const hasExports = program.body.some(({ type }) => type.startsWith('Export'));
  const adapter = entry.ok ? entry.value.adapter : undefined;
  const ofPlatforms = [
    ...platformGlobalsIn(parsed.value),
    ...(adapter?.variant === 'listener' ? LISTENING : []),
  ];
  const ofForm = [
    ...ofPlatforms.map((name) => name.replace(/\..*/u, '')),
    ...Object.keys(adapter?.hasGlobalVariables === true ? (input.env ?? {}) : {}),
    'Buffer',
    'process',
    'require',
    ...(hasExports ? [] : ['module', 'exports']),
    ...(isScript ? ['global'] : []),
  ];
  return [
    ...(entry.ok ? [] : sourceErrorsOf(entry.failure)),
    ...unknownGlobals(names, ofForm, isScript),
    ...cloud.unknown,
    ...misusedCalls(names, cloud.uses),
  ].toSorted((a, b) => a.line - b.line || a.column - b.column);
}
