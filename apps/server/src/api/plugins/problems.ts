/**
 * Turns errors outside the handlers into problem documents: unparsable bodies, unknown paths, and bugs.
 */
import type { Problem } from '@stormglass/contract';
import type { Failure, ProblemType } from '@stormglass/core';
import { StoreRefusal } from '@stormglass/runtime';
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Socket } from 'node:net';
import { sendProblem } from '../../http/answer.ts';
import { problemOf, problemFor } from '../../http/problem-document.ts';
import { STATUS_CODES } from '../../http/node-http.ts';
import { BUNDLE_REMEDY } from '../../http/read-body.ts';
import { DISCARDED_BYTES_MAX } from '../../http/receive-request.ts';

export const BODY_BYTES_MAX = 16 * 1024 * 1024;
const MEGABYTE = 1024 * 1024;

/** A body that could not be read, with the problem that says why. */
export class UnreadableBody extends Error {
  override readonly name = 'UnreadableBody';
  readonly problem: Problem;

  constructor(type: ProblemType, detail: string) {
    super(detail);
    this.problem = problemFor(type, detail);
  }
}

export function mediaTypeDetail({ headers, routeOptions }: FastifyRequest): string {
  const came = headers['content-type'] ?? 'no content type';
  if (routeOptions.config.takesBytes === true)
    return `Send the file as application/octet-stream; got ${came}.`;
  if (routeOptions.config.takesMarkdown === true) {
    return `Send the file as text/markdown; got ${came}.`;
  }
  const source = routeOptions.config.takesSource === true ? ', or a source as text/javascript' : '';
  return `A body must be application/json or application/msgpack${source}; got ${came}.`;
}

export function bodyTooLarge({ headers, routeOptions }: FastifyRequest): Failure {
  const bytes = Number(headers['content-length']);
  const came = Number.isFinite(bytes) ? `this body has ${(bytes / MEGABYTE).toFixed(1)} MB` : '';
  const limit = `A body may have at most ${BODY_BYTES_MAX / MEGABYTE} MB`;
  const remedy =
    routeOptions.url?.endsWith('/bundles') === true
      ? BUNDLE_REMEDY
      : 'PUT large values into keys in parts, and name those in "references".';
  return { type: 'body-too-large', detail: `${limit}${came && `, and ${came}`}. ${remedy}` };
}

function problemOfError(error: FastifyError | UnreadableBody, request: FastifyRequest): Problem {
  if (error instanceof UnreadableBody) return error.problem;
  if (error instanceof StoreRefusal) return problemOf(error.failure);
  switch (error.code) {
    case 'FST_ERR_CTP_BODY_TOO_LARGE':
      return problemOf(bodyTooLarge(request));
    case 'FST_ERR_CTP_INVALID_MEDIA_TYPE':
      return problemFor('unsupported-media-type', mediaTypeDetail(request));
    case 'FST_ERR_BAD_URL':
    case 'FST_ERR_MAX_PARAM_LENGTH':
      return problemFor('invalid-request', `The address cannot be read: ${error.message}.`);
    default:
      break;
  }
  // The static file plugin reports 403 for a path that leaves the studio's folder.
  if (error.statusCode === 403) return addressProblem(request);
  if (error.statusCode !== undefined && error.statusCode < 500) {
    return problemFor('invalid-request', error.message);
  }
  request.log.error({ err: error, method: request.method, route: request.routeOptions.url }, 'bug');
  const detail =
    "An internal error occurred in this request; see the server's log. Please report it.";
  return problemFor('internal', detail);
}

/**
 * Fastify closes the connection after an unreadable body. When the client is still sending, that
 * would reset it before the answer is read; so the rest is read and thrown away.
 */
function discardRest(request: FastifyRequest, reply: FastifyReply): void {
  const announced = Number(request.headers['content-length'] ?? Infinity);
  if (announced > DISCARDED_BYTES_MAX) return;
  reply.removeHeader('connection');
  request.raw.resume();
}

export function addressProblem(request: FastifyRequest): Problem {
  const [path] = request.url.split('?');
  const detail = `There is nothing at ${path}. The addresses are listed at /docs.`;
  return problemFor('not-found', detail);
}

export function addProblems(app: FastifyInstance): void {
  app.setErrorHandler((error: FastifyError | UnreadableBody, request, reply) => {
    const problem = problemOfError(error, request);
    if (problem.status === 413) discardRest(request, reply);
    else if (error instanceof UnreadableBody) reply.removeHeader('connection');
    sendProblem(reply, problem);
  });
}

/** For addresses that the router cannot read. */
export function onFrameworkError(
  error: FastifyError,
  request: FastifyRequest,
  reply: FastifyReply,
): void {
  sendProblem(reply, problemOfError(error, request));
}

function problemOfClientError(code: string | undefined): Problem {
  switch (code) {
    case 'ERR_HTTP_REQUEST_TIMEOUT':
      return problemFor(
        'request-timeout',
        'The rest of the request did not arrive. Check its Content-Length.',
      );
    case 'HPE_HEADER_OVERFLOW': {
      const detail =
        'The headers of the request are too large. A session token belongs in the body.';
      return problemFor('invalid-request', detail, { status: 431 });
    }
    case 'HPE_INVALID_EOF_STATE':
      return problemFor('invalid-request', 'The request ends too early. Check its Content-Length.');
    case 'HPE_INVALID_URL':
      return problemFor(
        'invalid-request',
        'The address has a character that has to be percent-encoded.',
      );
    default:
      return problemFor('invalid-request', 'This is not a valid HTTP request.');
  }
}

/** Answers directly on the socket when Node could not parse a request. */
export function onClientError(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy();
    return;
  }
  const problem = problemOfClientError(error.code);
  const status = `${problem.status} ${STATUS_CODES[problem.status]}`;
  const body = JSON.stringify(problem);
  socket.end(
    `HTTP/1.1 ${status}\r\nContent-Type: application/problem+json\r\nConnection: close\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
  );
  // A client that stalls would keep its half of the connection, and could still complete the request.
  if (problem.type === 'request-timeout') socket.destroySoon();
}
