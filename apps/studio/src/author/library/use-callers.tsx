/** The functions that call a function or a DAG with `cloud.invoke`, which does not keep it from being deleted. */
import { listFunctions } from '@stormglass/client';
import type { FunctionSummary } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Notice } from '../../base/ui/Notice.tsx';

type Kind = 'function' | 'dag';

const NAMED_MAX = 10;

function sentenceOf(name: string, callers: readonly string[]): string {
  const more = callers.length - NAMED_MAX;
  const shown = more > 0 ? [...callers.slice(0, NAMED_MAX), `${more} more`] : callers;
  const list = new Intl.ListFormat('en-GB').format(shown);
  const subject =
    callers.length === 1 ? `The function ${list} calls` : `The functions ${list} call`;
  return `${subject} ${name} with cloud.invoke. Those calls will fail.`;
}

function callersAmong(functions: readonly FunctionSummary[], kind: Kind, name: string) {
  // `cloud.invoke` prefers a function to a DAG of its name.
  if (kind === 'dag' && functions.some((fn) => fn.name === name)) return [];
  return functions.flatMap((fn) =>
    fn.name !== name && fn.invokes?.includes(name) === true ? fn.name : [],
  );
}

export function useCallers(kind: Kind, name: string) {
  const backend = useBackend();
  const { value, isAnswered } = useRequest(['callers', name], () => listFunctions(backend));
  const callers = callersAmong(value ?? [], kind, name);
  /** The reason to ask again, for somebody who has confirmed before the warning was there. */
  async function objection(): Promise<string | undefined> {
    const listed = isAnswered ? undefined : await listFunctions(backend);
    const isCalled = listed?.ok === true && callersAmong(listed.value, kind, name).length > 0;
    return isCalled ? 'It is still called. Confirm again to delete it.' : undefined;
  }
  const warning = callers.length > 0 && (
    <Notice tone="warning" data-testid="callers">
      {sentenceOf(name, callers)}
    </Notice>
  );
  return { warning, objection };
}
