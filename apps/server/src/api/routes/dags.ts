/**
 * `/api/v1/dags`: registers and lists DAGs.
 */
import {
  type DagDetail,
  deleteDagRoute,
  getDagRoute,
  getDagVersionRoute,
  listDagsRoute,
  listDagVersionsRoute,
  putDagRoute,
  renameDagRoute,
} from '@stormglass/contract';
import {
  findDagWarnings,
  refusalOfDeclarations,
  draftOf,
  emptyDag,
  etagOfDefinition,
  invalidName,
  mapInSlices,
  withCallees,
} from '@stormglass/control';
import {
  type Dag,
  type DagProblem,
  describeDagProblem,
  NAME_PATTERN,
  sinksOf,
  sourcesOf,
} from '@stormglass/core';
import { migrateBody } from '@stormglass/migrations';
import { turns } from '@stormglass/node';
import { jsonWithList, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { preconditionHeaders, tagged } from '../../http/preconditions.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { ServerContext } from './server-context.ts';
import { definitionRoutes, refuseWrite, targetOfPut, type Resource } from './definitions.ts';
import { publishRoutes } from './publishes.ts';
import { versionRoutes } from './versions.ts';
import { actorOf } from '../../access/sign-ins.ts';

const tag = 'DAGs';

export function dagDetailOf(dag: Dag): DagDetail {
  const {
    layout,
    id: _id,
    functionIds: _functionIds,
    savedAtMs: _savedAtMs,
    actor: _actor,
    nonce: _nonce,
    ...rest
  } = dag;
  return {
    ...rest,
    etag: etagOfDefinition(dag),
    nodes: [...dag.nodes],
    edges: [...dag.edges],
    sources: [...sourcesOf(dag)],
    sinks: [...sinksOf(dag)],
    ...(layout === undefined ? {} : { layout: Object.fromEntries(layout) }),
  };
}

/** The most problems that a refusal lists. A DAG within the limits can have over 30,000. */
const PROBLEMS_LISTED_MAX = 1_000;

/** The first problem decides the type; `problems` lists them, for an editor that marks each place. */
export function refuseDag(problems: readonly DagProblem[]) {
  const described = problems.slice(0, PROBLEMS_LISTED_MAX).map((problem) => ({
    ...problem,
    detail: describeDagProblem(problem),
  }));
  const [first] = described;
  if (first === undefined) return undefined;
  const { type, detail, ...fields } = first;
  return refuse(problemFor(type, detail, { ...fields, problems: described }));
}

function putDag(context: ServerContext, resource: Resource<Dag>): Endpoint {
  const { catalog } = context;
  return bodyEndpoint({
    ...putDagRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Register or replace a DAG',
    description:
      'Nodes name functions or other DAGs, and edges carry a result into a parameter. An ' +
      'edge with `when` is taken only if that condition is true. A node may have `retry`, ' +
      'and `each` or `repeat`.',
    headers: preconditionHeaders,
    migrate: migrateBody,
    answers: {
      201: { description: 'New.' },
      200: { description: 'Replaced.' },
    },
    problems: [
      'invalid-name',
      'dag-empty',
      'dag-cycle',
      'unknown-function',
      'unknown-dag',
      'unknown-node',
      'unknown-parameter',
      'duplicate-node',
      'parameter-bound-twice',
      'invalid-condition',
      'ineffective-declaration',
      'missing-argument',
      'version-conflict',
      'unavailable',
    ],
    handle: async (input, body) => {
      const { name, precondition } = targetOfPut(resource, input);
      if (!NAME_PATTERN.test(name)) return refuseFailure(invalidName(name));
      // Report a conflict before validating: a stale DAG may no longer fit its functions. Saving checks
      // again.
      const conflict = catalog.conflictOf('dag', name, precondition);
      if (conflict !== undefined) return refuseWrite(resource, input, name, conflict);
      // An old version may name functions and sub-DAGs that were renamed since.
      const nodes = withCallees(body.nodes, {
        function: (one) => catalog.functions.find(one)?.name ?? one,
        dag: (one) => (one === name ? one : (catalog.dags.find(one)?.name ?? one)),
      });
      const draft = catalog.withCurrentHandler(draftOf(name, { ...body, nodes }));
      if (draft.nodes.length === 0) return refuseFailure(emptyDag);
      const refused = refuseDag(catalog.problemsOf(draft));
      if (refused !== undefined) return refused;
      const ineffective = await refusalOfDeclarations(turns, context, { dags: [draft] });
      if (ineffective !== undefined) return refuseFailure(ineffective);
      const saved = await catalog.putDag(draft, precondition, {
        restores: body.etag,
        actor: actorOf(input.caller),
      });
      if (!saved.ok) return refuseWrite(resource, input, name, saved.failure);
      const { created, definition } = saved.value;
      const warnings = await findDagWarnings(turns, {
        saved: [definition],
        present: catalog.dags.all(),
        functionOf: catalog.functions.named,
      });
      const lines = warnings.map(({ dag, detail }) =>
        dag === name ? detail : `In the DAG ${dag}: ${detail}`,
      );
      const warning = lines.length > 0 ? lines.join('\n') : undefined;
      const answer = { ...dagDetailOf(definition), warning };
      return tagged(created ? 201 : 200, answer);
    },
  });
}

export function dagRoutes(context: ServerContext): readonly Endpoint[] {
  const { catalog } = context;
  const resource = {
    definitions: catalog.dags,
    routes: {
      get: getDagRoute,
      delete: deleteDagRoute,
      rename: renameDagRoute,
      versions: listDagVersionsRoute,
      version: getDagVersionRoute,
    },
    tag,
    detailOf: (dag: Dag) => dagDetailOf(catalog.restorable(dag)),
  };
  return [
    putDag(context, resource),
    endpoint({
      ...listDagsRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'List the DAGs',
      isCompressed: true,
      answers: { 200: { description: 'All DAGs, sorted by name.' } },
      problems: [],
      handle: async () => {
        const details = await mapInSlices(turns, catalog.dags.all(), dagDetailOf);
        return jsonWithList(200, {}, 'dags', details);
      },
    }),
    ...definitionRoutes(context, resource),
    ...versionRoutes(context, resource),
    ...publishRoutes(context, resource),
  ];
}
