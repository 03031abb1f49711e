/** The workflow's contestants, each behind the same two requests: start a run, await its end. */
import { Pool } from 'undici';
import { freePort } from '../../../packages/node/src/free-port.ts';
import type { Order, Receipt, Saves } from '../contestants/functions/orders.ts';
import type { ChildServer } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';

export const AT_WAIT = 'Saved at the wait';
export const WHOLE_LIST = 'The list saved as a whole';
export const EACH_ITEM = 'Each item saved';

export const GROUPS = [AT_WAIT, WHOLE_LIST, EACH_ITEM] as const;
type Group = (typeof GROUPS)[number];

const SAVES: Readonly<Record<Group, Saves>> = {
  [AT_WAIT]: 'sum',
  [WHOLE_LIST]: 'list',
  [EACH_ITEM]: 'items',
};

/** One way to write the workflow on a system. */
export interface Workflow {
  readonly name: string;
  readonly group: Group;
  /** Resolves with the run's id when the request is on disk. */
  readonly start: (order: Order) => Promise<string>;
  readonly answer: (id: string) => Promise<Receipt>;
  /** Resolves when the run is at its long wait, if the system tells that. */
  readonly untilWaiting?: (id: string) => Promise<void>;
  /** A run that stalls before its sum until `untilMs`, and the check of what a kill there has kept. */
  readonly beforeSum?: {
    readonly start: (order: Order, untilMs: number) => Promise<string>;
    readonly check: (receipt: Receipt, killedAtMs: number) => void;
  };
}

export interface System {
  readonly name: string;
  readonly server: ChildServer;
  readonly workflows: readonly Workflow[];
}

const ANSWER_MS_MAX = 60_000;

const inGroups = (
  name: string,
  groups: readonly Group[],
  start: (request: { order: Order; saves: Saves }) => Promise<string>,
  answer: Workflow['answer'],
): Workflow[] =>
  groups.map((group) => ({
    name,
    group,
    start: (order) => start({ order, saves: SAVES[group] }),
    answer,
  }));

export async function openRestate(context: Context): Promise<System | undefined> {
  const name = 'Restate';
  const port = await freePort();
  const server = await context.contestant(name, 'restate-orders', { INGRESS_PORT: String(port) });
  if (server === undefined) return undefined;
  const pool = new Pool(`http://127.0.0.1:${port}`, { headersTimeout: ANSWER_MS_MAX });
  context.defer(() => pool.destroy());
  const ask = async (path: string, json?: object): Promise<string> => {
    const { statusCode, body } = await pool.request(
      json === undefined
        ? { method: 'GET', path }
        : {
            method: 'POST',
            path,
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify(json),
          },
    );
    const text = await body.text();
    if (statusCode >= 300) throw new Error(`${path} answered ${statusCode}: ${text}`);
    return text;
  };
  const workflows = inGroups(
    name,
    GROUPS,
    async (request) => {
      await ask(`/orders/${request.order.id}/run/send`, request);
      return String(request.order.id);
    },
    async (id) => JSON.parse(await ask(`/restate/workflow/orders/${id}/attach`)),
  );
  return { name, server, workflows };
}

/** A system whose client library stands behind two Fastify routes. */
export async function openBehindRoutes(
  context: Context,
  name: string,
  file: 'bullmq-orders' | 'temporal-orders',
  groups: readonly Group[],
): Promise<System | undefined> {
  const server = await context.contestant(name, file);
  if (server === undefined) return undefined;
  const api = context.clientOf(server);
  const workflows = inGroups(
    name,
    groups,
    (request) => api.resultOfDag('start', { request }),
    (id) => api.resultOfDag('answer', { order: { id } }),
  );
  return { name, server, workflows };
}
