/** The HTTP request that starts a DAG, as a command for a POSIX shell. Pure. */
import { withReferences } from '@stormglass/client';
import type { DagInvocationBody } from '@stormglass/contract';

export interface DagCall {
  /** The server's address, with its base path if it has one. */
  readonly origin: string;
  readonly space: string;
  readonly dag: string;
  readonly body: DagInvocationBody;
  readonly needsToken: boolean;
}

/** The token is the owner's, whose own space is `main`. Any other space has to be named. */
export function invocationsUrl({ origin, space, dag }: DagCall): string {
  const inSpace = space === 'main' ? '' : `/spaces/${encodeURIComponent(space)}`;
  return `${origin}/api/v1${inSpace}/dags/${encodeURIComponent(dag)}/invocations`;
}

/** Between single quotes a shell changes nothing, and only the quote itself has to step outside. */
export const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

export const curlLine = (call: DagCall): string =>
  [
    `curl ${quoted(invocationsUrl(call))}`,
    ...(call.needsToken ? ['-H "authorization: Bearer $STORMGLASS_TOKEN"'] : []),
    `-H 'content-type: application/json'`,
    `-d ${quoted(JSON.stringify(withReferences('dags', call.body)))}`,
  ].join(' \\\n  ');
