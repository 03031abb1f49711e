/**
 * `GET /api/v1/invocations/{id}/comparison`: lines up two runs.
 */
import {
  compareInvocationsRoute,
  compareRuns,
  factsOfTrace,
  problemFor,
  recordedRequest,
  type RunFact,
  type RunFacts,
} from '@stormglass/contract';
import {
  codeDigestOf,
  jsonOrNothing,
  parseArchived,
  partsOf,
  type RunRecord,
  textOfBody,
  type TracedRun,
} from '@stormglass/control';
import { segmentIdOf } from '@stormglass/core';
import * as z from 'zod';
import { jsonText, refuse } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { withRun } from './invocations.ts';
import { valuesOfVersion } from './past-values.ts';
import { tracedRunOf } from './run-family.ts';
import type { ServerContext } from './server-context.ts';

/** The most values, bodies and writers that are looked up for one run. */
const LOOKUPS_MAX = 200;

async function withCode(
  { catalog }: ServerContext,
  run: RunRecord,
  fact: RunFact,
): Promise<RunFact> {
  const kind = fact.operation === 'dag' ? 'dag' : 'function';
  const reference = partsOf(run.program, kind).find(({ name }) => name === fact.name);
  if (reference === undefined) return fact;
  const definition = await catalog.of(kind).version(reference);
  const ofDraft = reference.version === 0 ? run.draft?.details : undefined;
  return {
    ...fact,
    version: reference.version,
    digest: definition ? codeDigestOf(definition) : ofDraft,
  };
}

/** Adds what the history has beside the trace: long values, and the bodies of requests and responses. */
async function completed(
  context: ServerContext,
  { run, events }: TracedRun,
  fact: RunFact,
  showsBodies: boolean,
): Promise<RunFact> {
  const event = events.find(({ seq }) => seq === fact.seq);
  const whole = (text: string | undefined): RunFact => ({
    ...fact,
    cut: undefined,
    text: text && context.masking.inJson(run.id, text),
  });
  if (event?.kind === 'fetch.finished' && showsBodies) {
    const place = [segmentIdOf(run.id, event.segment ?? 1), String(event.request)] as const;
    if (fact.kind === 'response') {
      const response = parseArchived(await context.history.response(...place));
      return response === undefined ? fact : whole(textOfBody(response.body));
    }
    const { data } = recordedRequest.safeParse(
      jsonOrNothing(await context.history.request(...place)),
    );
    if (data === undefined || data.isNotKept === true) return fact;
    return data.truncated?.includes('body') === true
      ? { ...fact, cut: data.body }
      : whole(textOfBody(data.body));
  }
  // With PREVIEWS=off, no value of a key is shown.
  if (fact.cut === '' || (event?.kind !== 'cache.read' && event?.kind !== 'cache.write'))
    return fact;
  const merge = events.find(
    (one) =>
      one.kind === 'storage.merged' &&
      one.key === event.key &&
      one.siblings === 1 &&
      one.preview === event.preview &&
      JSON.stringify(one.incoming) === JSON.stringify(event.version),
  );
  const etag =
    event.kind === 'cache.read'
      ? event.etag
      : merge?.kind === 'storage.merged' && event.operation === 'put' && merge.etag;
  const [value] = (etag && (await valuesOfVersion(context, event.key, etag))) || [];
  // A mask in the preview may stand for a caller's credential, which nobody can recognise any more.
  return value?.startsWith(fact.cut ?? '') === true ? whole(value) : fact;
}

async function factsOf(
  context: ServerContext,
  traced: TracedRun,
  showsBodies: boolean,
): Promise<RunFacts> {
  const { run, events } = traced;
  const found = factsOfTrace(events);
  const own: RunFact[] =
    run.program.kind === 'dag'
      ? [{ node: '', kind: 'code', operation: 'dag', name: run.program.name }]
      : [];
  const facts: RunFact[] = [];
  let lookups = 0;
  for (const fact of [...own, ...found.facts]) {
    const isOwnResult =
      fact.kind === 'result' &&
      fact.node === (run.onlySink ?? run.program.name) &&
      run.outputField === 'result';
    if (fact.kind === 'code') facts.push(await withCode(context, run, fact));
    else if (fact.cut === undefined) facts.push(fact);
    else if (isOwnResult) facts.push({ ...fact, cut: undefined, text: run.output.join('') });
    else
      facts.push(
        (lookups += 1) > LOOKUPS_MAX ? fact : await completed(context, traced, fact, showsBodies),
      );
  }
  const reads = facts
    .filter(({ kind, etag }) => kind === 'read' && etag !== undefined)
    .slice(0, LOOKUPS_MAX);
  const endMs = run.startedAtMs + run.durationUs / 1_000;
  const writers = await context.history.reader()?.writers(
    reads.map(({ name = '', etag = '' }) => ({
      key: name,
      etag,
      atMs: run.durationUs === 0 ? context.nowMs() : endMs,
    })),
  );
  const writerOf = new Map(reads.map((fact, at) => [fact, writers?.[at]]));
  return {
    ...found,
    facts: facts.map((fact) => ({ ...fact, writer: writerOf.get(fact) })),
    ...(traced.missing !== undefined && { incomplete: [''] }),
    id: run.id,
    inputs: jsonOrNothing(run.arguments),
    clocks: new Map([...found.clocks, ['', [run.nominalStartMs ?? run.startedAtMs]]]),
  };
}

export const comparisonRoute = (context: ServerContext): Endpoint =>
  queryEndpoint({
    ...compareInvocationsRoute,
    tokenNeeds: 'read',
    tag: 'Invocations',
    summary: 'Line up the code, inputs, reads and outputs of two invocations',
    description:
      '`first` is the first difference that matters. Other names, UUIDs and times are ' +
      '`incidental`. The bodies of requests and responses are compared only for a caller who ' +
      'may get them.',
    query: z.object({ with: z.string().min(1).describe('The id of the other invocation.') }),
    isCompressed: true,
    answers: { 200: { description: 'The rows, in the order of the first invocation.' } },
    problems: ['invocation-not-found', 'result-not-kept'],
    handle: (input, query) =>
      withRun(context, input, (a) =>
        withRun(context, query.with, async (b) => {
          const both = [
            await tracedRunOf(context, a, false),
            await tracedRunOf(context, b, false),
          ] as const;
          const untraced = both.find(({ events }) =>
            events.every(({ kind }) => kind !== 'function.started'),
          );
          if (untraced !== undefined) {
            const { run, missing = 'No function has started.' } = untraced;
            return refuse(
              problemFor(
                'result-not-kept',
                `The run ${run.id} has no trace to compare. ${missing}`,
                { invocation: run.id },
              ),
            );
          }
          const showsBodies = context.spaces.admit(
            input.caller,
            context.spaces.findById(context.cluster.space)?.record.name ?? '',
            'change',
          ).ok;
          const comparison = compareRuns(
            await factsOf(context, both[0], showsBodies),
            await factsOf(context, both[1], showsBodies),
          );
          return jsonText(200, JSON.stringify(comparison));
        }),
      ),
  });
