/**
 * Rewrites what only a project may have: JSX, and TypeScript that needs code. Every line stays where it is.
 */
import type { Project } from '@stormglass/contract';
import { transform } from 'sucrase/dist/index.js';
import type { FunctionSource } from '../source/analyze-source.ts';
import { lowerTypeScript } from './lower-typescript.ts';

type JsxSettings = NonNullable<Project['jsx']>[string];

/** The settings of a key of `files`, or of the source by the empty name. */
export const jsxOf = (project: Project | undefined, file: string): JsxSettings | undefined =>
  project?.jsx !== undefined && Object.hasOwn(project.jsx, file) ? project.jsx[file] : undefined;

/** Erases the types too. A string with a syntax error comes back as it is. */
function lowerJsx(source: string, isTyped: boolean, settings: JsxSettings): string {
  const { importSource, factory = 'React.createElement', fragment = 'React.Fragment' } = settings;
  try {
    return transform(source, {
      transforms: isTyped ? ['typescript', 'jsx'] : ['jsx'],
      disableESTransforms: true,
      production: true,
      ...(importSource === undefined
        ? { jsxPragma: factory, jsxFragmentPragma: fragment }
        : { jsxRuntime: 'automatic', jsxImportSource: importSource }),
    }).code;
  } catch {
    return source;
  }
}

/** @param file a key of `files`, or the empty name of the source */
export function lowerText(project: Project, file: string, text: string, isTyped: boolean): string {
  const jsx = jsxOf(project, file);
  if (jsx !== undefined) return lowerJsx(text, isTyped, jsx);
  return isTyped && !file.endsWith('.tsx') ? lowerTypeScript(text) : text;
}

/** Lowers the source and all files of a function that belongs to a project. */
export function lowerFunction(input: FunctionSource): FunctionSource {
  const { source, language, files = {}, project } = input;
  if (project === undefined) return input;
  const texts = Object.entries(files).map(([file, text]) => [
    file,
    lowerText(project, file, text, /\.(?:[cm]?ts|tsx)$/u.test(file)),
  ]);
  const own = lowerText(project, '', source, language === 'typescript');
  return { ...input, source: own, files: Object.fromEntries(texts) };
}
