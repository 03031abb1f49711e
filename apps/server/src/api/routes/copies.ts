/**
 * `POST …/copies`: takes a copy of a DAG or of a lesson.
 */
import { takeCopyRoute } from '@stormglass/contract';
import { invalidName, type Original, shown } from '@stormglass/control';
import { NAME_PATTERN, type Result } from '@stormglass/core';
import * as z from 'zod';
import { answerResult, type HttpAnswer, json, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { parseQuery } from '../../http/parse-query.ts';
import { problemFor } from '../../http/problem-document.ts';
import { originalOfDag, originalOfLesson } from '../../spaces/originals.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';

const copyQuery = z.object({ dryRun: z.enum(['true', 'false']).optional() });

export const copyRoute = ({ spaces, lessons, copies, analyzeFunction }: ServerContext): Endpoint =>
  bodyEndpoint({
    ...takeCopyRoute,
    tokenNeeds: 'deploy',
    tag: 'Spaces',
    summary: 'Take a copy of a DAG or of a lesson',
    description:
      'All or nothing, and nothing is overwritten: an existing name gets the suffix `-2`, ' +
      'and an existing key keeps its value. `data` is by default true for a lesson and false ' +
      'for a DAG. `dryRun` returns the result without changing anything.',
    query: copyQuery,
    answers: {
      201: { description: 'Copied.' },
      200: { description: 'With `dryRun`: the copy that would be made.' },
    },
    problems: [
      'invalid-name',
      'space-not-found',
      'dag-not-found',
      'lesson-not-found',
      'version-conflict',
    ],
    handle: async ({ caller, rawQuery }, { from, name, data }) => {
      const parsed = parseQuery(copyQuery, rawQuery);
      if (!parsed.ok) return refuse(parsed.problem);
      if (name !== undefined && !NAME_PATTERN.test(name)) return refuseFailure(invalidName(name));
      const copy = async (found: Result<Original>): Promise<HttpAnswer> => {
        if (!found.ok) return refuseFailure(found.failure);
        const { dag } = found.value;
        const original = { ...found.value, dag: { ...dag, name: name ?? dag.name } };
        if (parsed.query.dryRun === 'true') return json(200, await copies.preview(original));
        return answerResult(await copies.take(original, actorOf(caller)), (made) =>
          json(201, made),
        );
      };
      if ('lesson' in from) {
        const lesson = lessons.get(from.lesson)?.lesson;
        if (lesson !== undefined)
          return copy(await originalOfLesson(lesson, analyzeFunction, data ?? true));
        const detail = `No lesson is called ${shown(from.lesson)}. GET /api/v1/lessons lists them.`;
        return refuse(problemFor('lesson-not-found', detail));
      }
      const source = spaces.admit(caller, from.space, 'read');
      if (!source.ok) return refuse(source.problem);
      return copy(
        await source.space.use((services) => originalOfDag(services, from.dag, { withData: data })),
      );
    },
  });
