/**
 * Which requests a machine of a cluster answers itself. All others go to the controller.
 */
import type { IncomingMessage } from 'node:http';
import { hasPreference } from '../http/header-list.ts';
import type { SpaceServices } from '../spaces/space-services.ts';

const INVOKE_PATH = /^\/api\/v1\/(?<kind>dags|functions)\/(?<name>[\w-]+)\/invocations\/?$/u;
const KEY_PATH = /^\/api\/v1\/key(?:s?\/?|s\/.+)$/u;

/** Whether `invokeRoutes` or `keyRoutes` can answer the request with a machine's own services. */
export function isForMachine(
  { catalog }: Pick<SpaceServices, 'catalog'>,
  { method, url = '', headers }: Pick<IncomingMessage, 'method' | 'url' | 'headers'>,
): boolean {
  const [path = ''] = url.split('?', 1);
  if (method !== 'POST') {
    const isRead = method === 'GET' || method === 'HEAD';
    const isWrite = method === 'PUT' || method === 'DELETE';
    return KEY_PATH.test(path) && (isWrite || (isRead && !path.endsWith('/history')));
  }
  const { kind, name } = INVOKE_PATH.exec(path)?.groups ?? {};
  if (name === undefined || hasPreference(headers['prefer']?.toString(), 'respond-async'))
    return false;
  // Only the controller knows former names.
  if (kind !== 'dags') return catalog.functions.follow(name);
  const dag = catalog.dags.follow(name) ? catalog.dags.find(name) : undefined;
  // The controller has the runs that wait.
  return dag !== undefined && !catalog.mayWait({ kind: 'dag', dag });
}
