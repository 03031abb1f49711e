/** Colours a source with the editor's parsers, and finds its function. It loads lazily. */
import { javascriptLanguage, typescriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import { highlightCode, tagHighlighter, tags } from '@lezer/highlight';

export interface Highlighted {
  /** The pieces of each line, with their kinds. */
  readonly lines: readonly (readonly (readonly [text: string, kind: string])[])[];
  /** The first and the last line of a function that is written as the default export. */
  readonly entry: readonly [first: number, last: number] | undefined;
}

const kinds = tagHighlighter([
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], class: 'keyword' },
  { tag: [tags.string, tags.regexp], class: 'string' },
  { tag: [tags.number, tags.bool, tags.null], class: 'number' },
  { tag: tags.comment, class: 'comment' },
  { tag: tags.function(tags.propertyName), class: 'call' },
]);

const FUNCTIONS = new Set(['FunctionDeclaration', 'FunctionExpression', 'ArrowFunction']);

/** @param text its lines end with `\n` */
export function highlight(text: string, language: string): Highlighted {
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
  const exported = tree.topNode
    .getChildren('ExportDeclaration')
    .map((node) => node.getChild('default')?.nextSibling)
    .find((node) => FUNCTIONS.has(node?.name ?? ''));
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  return { lines, entry: exported ? [lineAt(exported.from), lineAt(exported.to)] : undefined };
}
