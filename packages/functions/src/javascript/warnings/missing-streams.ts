/**
 * The responses of server-sent events. Their streams often never end, and a response is sent only at its end.
 */
import type { AnyNode } from 'acorn';
import { namesOf } from '../source/names.ts';
import { keyOf, nodesOf, textOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import type { Lack } from './lack.ts';

export const NO_EVENTS =
  'Events are not sent one by one here. A response is sent whole, once its stream has ended within timeoutMs.';

/** The name of the header in `{ name: value }` and in `set(name, value)`. */
const headerOf = (parent: AnyNode | undefined): string | undefined =>
  parent?.type === 'CallExpression' ? textOf(parent.arguments[0]) : parent && keyOf(parent);

export function missingStreams(module: SourceModule): readonly Lack[] {
  if (!module.javascript.includes('text/event-stream')) return [];
  const names = namesOf(module.program);
  return [...nodesOf(module.program)].flatMap((node) =>
    textOf(node)?.startsWith('text/event-stream') === true &&
    headerOf(names.parentOf(node))?.toLowerCase() === 'content-type'
      ? { node, module, detail: NO_EVENTS }
      : [],
  );
}
