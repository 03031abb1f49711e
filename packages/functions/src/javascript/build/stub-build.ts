/**
 * Recognises a package whose build for browsers is only a stub, which says that it does not work there.
 */
import { parseSync, Visitor } from 'rolldown/utils';

/** A stub has a few lines, so longer files are not parsed. */
const STUB_LENGTH_MAX = 4_096;

/** Whether a module throws, and neither loads another nor has a function that does anything else. */
export function isStub(code: string): boolean {
  if (code.length > STUB_LENGTH_MAX || !/\bthrow\b/u.test(code)) return false;
  const { program, module } = parseSync('stub.js', code, { sourceType: 'unambiguous' });
  let works =
    module.staticImports.length > 0 ||
    module.staticExports.some(({ entries }) =>
      entries.some((entry) => entry.moduleRequest !== null),
    );
  let throws = false;
  const doesWork = (): void => void (works = true);
  new Visitor({
    ThrowStatement: () => void (throws = true),
    BlockStatement: ({ body }) => void (works ||= body[0]?.type !== 'ThrowStatement'),
    ArrowFunctionExpression: ({ expression }) => void (works ||= expression),
    CallExpression: doesWork,
    IfStatement: doesWork,
  }).visit(program);
  return throws && !works;
}
