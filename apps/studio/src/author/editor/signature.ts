/**
 * The parameters of the function that is called, read from the editor's syntax tree while the text is being
 * written.
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';

const NAME_DISTANCE_MAX = 200;

export interface WrittenParameter {
  readonly name: string;
  /** The TypeScript annotation as written, if any. */
  readonly type: string | undefined;
  readonly defaultText: string | undefined;
}

/** The trimmed text after a leading `sign`; `undefined` if the text does not begin with it. */
const after = (text: string, sign: string): string | undefined => {
  const trimmed = text.trim();
  return trimmed.startsWith(sign) ? trimmed.slice(sign.length).trim() : undefined;
};

export function parametersOf(state: EditorState): readonly WrittenParameter[] {
  const tree = syntaxTree(state);
  const parameters: WrittenParameter[] = [];
  let list: { from: number; to: number } | undefined;
  tree.iterate({
    enter: (node) => {
      if (list !== undefined) return false;
      if (node.name === 'ParamList' && isOfEntry(state, node.from)) {
        list = { from: node.from, to: node.to };
        const names = node.node.getChildren('VariableDefinition');
        for (const [index, definition] of names.entries()) {
          const end = names[index + 1]?.from ?? node.to - 1;
          const rest = state.sliceDoc(definition.to, end).replace(/,\s*$/u, '');
          const [typePart = '', defaultPart] = rest.split(/=(?!>)/u, 2);
          parameters.push({
            name: state.sliceDoc(definition.from, definition.to),
            type: after(typePart, ':'),
            defaultText: defaultPart?.trim(),
          });
        }
      }
      return list === undefined;
    },
  });
  return parameters;
}

/** The first parameter list after `export default`, or that of `module.exports`, `handler` or `main`. */
function isOfEntry(state: EditorState, from: number): boolean {
  const before = state.sliceDoc(0, from);
  return /\bexport\s+default\b/u.test(state.sliceDoc())
    ? /export\s+default\b[^;]*$/u.test(before)
    : /\b(?:module\.exports|handler|main)\b[\w\s=:]*$/u.test(before.slice(-NAME_DISTANCE_MAX));
}
