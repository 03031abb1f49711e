/**
 * `/openapi.json`, `/docs` and the page of each problem type.
 */
import { readFileSync } from 'node:fs';
import type { FastifyInstance } from 'fastify';
import { releaseOf } from '../../adapters/cluster/release.ts';
import { docsPage, helpPage } from '../../http/docs-page.ts';
import type { EndpointDescription } from '../../http/endpoint-description.ts';
import { type OpenApiDocument, openApiDocument } from '../../http/openapi-document.ts';
import { sendProblem } from '../../http/answer.ts';
import { HELP_PATH } from '../../http/problem-document.ts';
import { prefixOf, rootOf } from '../../http/public-address.ts';
import { addressProblem } from '../plugins/problems.ts';
import { PAGE_HEADERS } from '../plugins/security.ts';

const FOR_EVERY_ROLE = { config: { needs: 'follow', tokenNeeds: 'read' } } as const;
const ERRORS_MANUAL = new URL('../../../../../docs/reference/errors.md', import.meta.url);

export function addOpenApi(app: FastifyInstance, endpoints: readonly EndpointDescription[]): void {
  let made: OpenApiDocument | undefined;
  const document = (): OpenApiDocument => (made ??= openApiDocument(endpoints, releaseOf()));
  app.get('/openapi.json', FOR_EVERY_ROLE, ({ headers }, reply) => {
    const url = prefixOf(headers);
    const json = JSON.stringify({ ...document(), ...(url !== '' && { servers: [{ url }] }) });
    reply.header('content-type', 'application/json; charset=utf-8').send(json);
  });
  app.get('/docs', FOR_EVERY_ROLE, (request, reply) => {
    const page = docsPage(document(), rootOf(request));
    reply.headers(PAGE_HEADERS).header('content-type', 'text/html; charset=utf-8').send(page);
  });
  let manual: string | undefined;
  app.get<{ Params: { type: string } }>(`${HELP_PATH}/:type`, (request, reply) => {
    manual ??= readFileSync(ERRORS_MANUAL, 'utf8');
    const help = helpPage(manual, request.params.type, rootOf(request));
    if (help === undefined) sendProblem(reply, addressProblem(request));
    else reply.headers(PAGE_HEADERS).header('content-type', 'text/html; charset=utf-8').send(help);
  });
}
