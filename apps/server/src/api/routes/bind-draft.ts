/**
 * Turns the `draft` of an invocation into the definitions that its request brings. It is checked and built
 * as for a PUT, and nothing is saved.
 */
import { createHash } from 'node:crypto';
import type { dagInvocationBody, InvocationProgram } from '@stormglass/contract';
import {
  type BoundDraft,
  type Catalog,
  draftOf,
  emptyDag,
  type FunctionDraft,
  idOf,
  invalidName,
  withCallees,
  withinLimits,
} from '@stormglass/control';
import {
  calleeKindOf,
  calleeOf,
  type Dag,
  type FunctionDefinition,
  handlerNodeOf,
  NAME_PATTERN,
  validateDag,
} from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import * as z from 'zod';
import { type HttpAnswer, refuseFailure } from '../../http/answer.ts';
import type { EndpointInput } from '../../http/endpoint.ts';
import { dagDetailOf, refuseDag } from './dags.ts';
import { functionDetailOf } from './functions.ts';
import type { ServerContext } from './server-context.ts';
import { mayInstallPackages } from '../../access/role-needed.ts';

export type SentDraft = NonNullable<z.output<typeof dagInvocationBody>['draft']>;

/** The content of `RecordedDraft.details`. */
export type DraftDetails = Pick<InvocationProgram, 'dag' | 'functions'>;

const withDraft = z.object({ draft: z.unknown() });

/** A negative version of 48 bits, which equal content gets on every machine and no saved function has. */
function broughtFunction({ functions }: Catalog, draft: FunctionDraft): FunctionDefinition {
  const published = functions.named(draft.name);
  // A draft's calls count towards no objective.
  const {
    id: _id,
    nonce: _nonce,
    savedAtMs: _savedAtMs,
    actor: _actor,
    objective: _objective,
    ...code
  } = draft;
  const digest = createHash('sha256').update(JSON.stringify(code)).digest();
  return { ...code, id: published && idOf(published), version: -1 - digest.readUIntBE(0, 6) };
}

function broughtDag(
  { catalog, cluster }: ServerContext,
  name: string,
  body: NonNullable<SentDraft['dag']>,
  drafted: readonly FunctionDefinition[],
): Dag {
  const { dags, functions } = catalog;
  const published = dags.find(name);
  const isDrafted = new Set(drafted.map((one) => one.name));
  // It may name functions and sub-DAGs that were renamed since.
  const nodes = withCallees(body.nodes, {
    function: (one) => (isDrafted.has(one) ? one : (functions.find(one)?.name ?? one)),
    dag: (one) => dags.find(one)?.name ?? one,
  });
  const draft = withinLimits(cluster.space, draftOf(published?.name ?? name, { ...body, nodes }));
  return { ...catalog.withCurrentHandler(draft), id: published && idOf(published), version: 0 };
}

function detailsOf({ dags: [dag], functions }: BroughtDefinitions): DraftDetails {
  return {
    dag: dag && { ...dagDetailOf(dag), etag: undefined },
    functions: functions.map((fn) => ({ ...functionDetailOf(fn), version: 0, etag: undefined })),
  };
}

type SentDag = NonNullable<SentDraft['dag']> & { readonly name: string };

/** @returns the answer to send if the draft is refused */
export async function bindBundledDraft(
  context: ServerContext,
  caller: EndpointInput['caller'],
  {
    functions: sent = [],
    dags: bodies = [],
  }: {
    readonly functions?: SentDraft['functions'];
    readonly dags?: readonly SentDag[] | undefined;
  },
): Promise<BroughtDefinitions | HttpAnswer> {
  const { catalog, bundles } = context;
  for (const { name, nodes } of bodies) {
    if (!NAME_PATTERN.test(name)) return refuseFailure(invalidName(name));
    if (nodes.length === 0) return refuseFailure(emptyDag);
  }
  const mayInstall = mayInstallPackages(caller);
  const built = await bundles.draftFunctions(sent, { mayInstall });
  if (!built.ok) return refuseFailure(built.failure);
  const noRoom = await catalog.refusalOfArtifacts(built.value);
  if (noRoom !== undefined) return refuseFailure(noRoom);
  const functions = built.value.map((one) => broughtFunction(catalog, one));
  const called = bodies.flatMap(({ nodes, onFailure }) => [
    ...nodes,
    ...(onFailure ? [handlerNodeOf(onFailure)] : []),
  ]);
  const callees = called.flatMap((node) => {
    const [kind, callee] = [calleeKindOf(node), calleeOf(node)];
    const isDrafted = (kind === 'function' ? functions : bodies).some(
      ({ name }) => name === callee,
    );
    return node.wait !== undefined || isDrafted ? [] : { kind, name: callee };
  });
  const unasked = await catalog.learnFormerNames(callees);
  if (unasked !== undefined) return refuseFailure(unasked);
  const dags = bodies.map(({ name, ...body }) => broughtDag(context, name, body, functions));
  const definitions = { functions, dags };
  const find = catalog.lookup(definitions);
  const [refused] = dags.flatMap(
    (dag) => refuseDag(validateDag(dag, find.function, find.dag)) ?? [],
  );
  if (refused !== undefined) return refused;
  const [unfit] = [...dags, ...functions].flatMap(
    (one) => catalog.checkNewFields(one) ?? catalog.checkOnFailure(one) ?? [],
  );
  return unfit === undefined ? definitions : refuseFailure(unfit);
}

/** @returns the answer to send if the draft is refused */
export async function bindDraft(
  context: ServerContext,
  { caller, param, rawBody }: EndpointInput,
  { functions, dag }: SentDraft,
): Promise<BoundDraft | HttpAnswer> {
  const dags = dag && [{ ...dag, name: param('name') }];
  const definitions = await bindBundledDraft(context, caller, { functions, dags });
  if ('kind' in definitions) return definitions;
  const draft = {
    sent: JSON.stringify(withDraft.parse(rawBody).draft),
    details: JSON.stringify(detailsOf(definitions)),
  };
  return { definitions, draft };
}
