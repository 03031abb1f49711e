// Keeps quick end-to-end tests on the shared server, and the stories at their number.
import { posix } from 'node:path';
import { parseSync, Visitor } from 'oxc-parser';
import { moduleImports } from './module-imports.ts';
import type { RepositoryFile } from './repository.ts';

/** The one module that may start a process for a quick test. It gives out no way to stop that process. */
const SHARED_SERVER = 'e2e/shared-server-fixture.ts';

/** Every server, cluster, command and PostgreSQL is started through one of these. */
const STARTS_PROCESSES = /^(?:node:)?(?:child_process|cluster)$|^puppeteer-core$/u;

/**
 * The first chain of imports from a test file to a module that starts processes, or `undefined`.
 * Workspace packages are not followed: end-to-end tests may import only those that also run in a browser.
 */
export function wayToProcess(spec: string, files: readonly RepositoryFile[]): string | undefined {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const ways = new Map([[spec, spec]]);
  // The loop also visits the modules that it adds.
  for (const [path, way] of ways) {
    for (const specifier of moduleImports(path, texts.get(path) ?? '')) {
      if (STARTS_PROCESSES.test(specifier)) return `${way} → ${specifier}`;
      if (!specifier.startsWith('.')) continue;
      const imported = posix.join(posix.dirname(path), specifier);
      if (imported !== SHARED_SERVER && !ways.has(imported))
        ways.set(imported, `${way} → ${imported}`);
    }
  }
  return undefined;
}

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
