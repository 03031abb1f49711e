// Counts the stories of a file from its source, so that a house rule can hold their number.
import { parseSync, Visitor } from 'oxc-parser';
import type { RepositoryFile } from './repository.ts';

/**
 * The number of stories in a file: the calls of a plain name with a title and a function. It is `Infinity` if
 * one of them stands in a loop or a function, because the source then does not tell how often it is declared.
 */
export function countStories({ path, text }: RepositoryFile): number {
  const { program } = parseSync(path, text);
  const statements = new Set<unknown>(
    program.body.map((node) => (node.type === 'ExpressionStatement' ? node.expression : node)),
  );
  let count = 0;
  new Visitor({
    CallExpression(call) {
      const [title, body] = [call.arguments[0], call.arguments.at(-1)];
      const isStory =
        call.callee.type === 'Identifier' &&
        (title?.type === 'Literal' || title?.type === 'TemplateLiteral') &&
        (body?.type === 'ArrowFunctionExpression' || body?.type === 'FunctionExpression');
      if (isStory) count += statements.has(call) ? 1 : Infinity;
    },
  }).visit(program);
  return count;
}
