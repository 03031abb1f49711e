/** Colours a source with the editor's parsers, and finds its function. It loads lazily. */
import { javascriptLanguage, typescriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import { readPython } from '@stormglass/functions/python';
import type { FunctionDetail } from '@stormglass/contract';
import { highlightCode, tagHighlighter, tags } from '@lezer/highlight';

export interface Highlighted {
  /** The pieces of each line, with their kinds. */
  readonly lines: readonly (readonly (readonly [text: string, kind: string])[])[];
  /** The first line of the function that runs, and the line at which it ends, as far as they are known. */
  readonly entry: readonly [first: number, end: number | undefined] | undefined;
}

const kinds = tagHighlighter([
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], class: 'keyword' },
  { tag: [tags.string, tags.regexp], class: 'string' },
  { tag: [tags.number, tags.bool, tags.null], class: 'number' },
  { tag: tags.comment, class: 'comment' },
  { tag: tags.function(tags.propertyName), class: 'call' },
]);

const FUNCTIONS = new Set(['FunctionDeclaration', 'FunctionExpression', 'ArrowFunction']);

type Code = Pick<FunctionDetail, 'export' | 'form' | 'files'> & {
  readonly language?: FunctionDetail['language'] | undefined;
};
type SyntaxNode = ReturnType<typeof pythonLanguage.parser.parse>['topNode'];

/** The offsets of a function's start and end. */
type Span = readonly [from: number, end: number | undefined];

/** The default export or the named one, if it is a function of this source. */
function scriptEntryOf(top: SyntaxNode, text: string, code: Code): Span | undefined {
  const textOf = (node: SyntaxNode | null) => node && text.slice(node.from, node.to);
  const exports = top.getChildren('ExportDeclaration');
  const byDefault = exports.map((node) => node.getChild('default')?.nextSibling).find(Boolean);
  const exported = code.export === undefined || code.export === 'default' ? byDefault : undefined;
  const name = exported ? textOf(exported) : (code.export ?? 'handler');
  const declared = [top, ...exports]
    .flatMap((node) => [
      ...node.getChildren('FunctionDeclaration'),
      ...node.getChildren('VariableDeclaration'),
    ])
    .filter((node) => textOf(node.getChild('VariableDefinition')) === name)
    .map((node) => node.getChild('Equals')?.nextSibling ?? node);
  const entry = [exported, ...declared].find((node) => FUNCTIONS.has(node?.name ?? ''));
  return entry ? [entry.from, entry.to] : undefined;
}

/** A `def` has no closing brace. Its last line is its end only if it cannot return before that. */
function pythonEntryOf(top: SyntaxNode, text: string, code: Code): Span | undefined {
  const read = readPython(text, code);
  const entry = [top, ...top.getChildren('DecoratedStatement')]
    .flatMap((node) => node.getChildren('FunctionDefinition'))
    .findLast((node) => {
      const { from, to } = node.getChild('VariableName') ?? {};
      return read.ok && text.slice(from, to) === read.value.exportName;
    });
  const body = entry?.getChild('Body');
  const last = body?.getChildren('Statement').at(-1);
  if (!entry || !body || !last) return undefined;
  let isCertain = last.getChild('Body') === null;
  body.cursor().iterate(({ name, from }) => {
    if (name === 'ReturnStatement' && from !== last.from) isCertain = false;
    return name !== 'FunctionDefinition';
  });
  return [entry.from, isCertain ? text.slice(0, last.to).trimEnd().length : undefined];
}

/** @param text its lines end with `\n` */
export function highlight(text: string, code: Code): Highlighted {
  const { language } = code;
  const script = language === 'typescript' ? typescriptLanguage : javascriptLanguage;
  const tree = (language === 'python' ? pythonLanguage : script).parser.parse(text);
  const lines: [string, string][][] = [[]];
  highlightCode(
    text,
    tree,
    kinds,
    (piece, kind) => lines.at(-1)?.push([piece, kind]),
    () => lines.push([]),
  );
  const span = (language === 'python' ? pythonEntryOf : scriptEntryOf)(tree.topNode, text, code);
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  return { lines, entry: span && [lineAt(span[0]), span[1] && lineAt(span[1])] };
}
