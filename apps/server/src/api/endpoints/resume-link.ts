/**
 * Answers the requests to a link of `cloud.resumeUrl`: a browser with a page, and other clients with JSON.
 */
import type { ServerResponse } from 'node:http';
import { problemTypes } from '@stormglass/contract';
import type { LateResume } from '@stormglass/control';
import {
  type Failure,
  type InvocationId,
  type WaitAnswers,
  answerAt,
  waitAnswersOf,
  type Wait,
} from '@stormglass/core';
import { alreadyResumed, failureOfRefusal, identifyRequest } from '@stormglass/runtime';
import type { BodyCodec } from '../../http/body-codec.ts';
import { digestOf } from '../../http/read-body.ts';
import { answerPreflight, originsOf, preflightMethodOf, setCorsHeaders } from './cors.ts';
import { type Address, NOTHING_HERE } from './endpoint-address.ts';
import { waitOfLink } from './link-address.ts';
import {
  endedPage,
  noticePage,
  questionPage,
  respondWithPage,
  savedPage,
  wantsPage,
} from './link-page.ts';
import { readAnswer } from './read-answer.ts';
import { receiveBody } from './receive-body.ts';
import { refuse, refuseRequest, respondAsAccepted, respondWithJson } from './respond.ts';

interface LinkDependencies {
  readonly codec: BodyCodec;
  readonly nowMs: () => number;
}

/** One request to a link whose signature is right. */
interface Visit extends LinkDependencies {
  readonly address: Address;
  readonly response: ServerResponse;
  readonly invocation: InvocationId;
  readonly node: string;
  readonly wait: Wait | undefined;
  readonly answers: WaitAnswers;
}

const ALLOW = ['GET', 'HEAD', 'POST'];

const NO_SUCH_LINK = noticePage(
  'This link is not valid.',
  'Perhaps only a part of it was copied. Please open it again from the message.',
);
const TRY_AGAIN = noticePage('This cannot be done at the moment.', 'Please try again in a minute.');

async function refuseAsEnded(visit: Visit, failure?: LateResume): Promise<void> {
  const { address, response, invocation, node, wait, nowMs } = visit;
  const { waits } = address.services.invocations;
  const ended = () => waits.whyEnded(invocation, node, alreadyResumed(node, 'it has ended'));
  const late: LateResume = failure ?? (await address.use(ended));
  const { type, detail, endedBy, endedAt } = late;
  if (!wantsPage(response)) refuse(response, type, detail, { endedBy, endedAt });
  else {
    const page = endedPage(wait?.prompt, late, response.req.method === 'POST', nowMs());
    respondWithPage(response, problemTypes[type].status, page);
  }
}

/** @param refusal of the answer that has just come */
async function show(visit: Visit, refusal?: Failure): Promise<void> {
  const { address, response, invocation, node, wait, answers, nowMs } = visit;
  const open = await address.use(() =>
    address.services.invocations.waits.findWait(invocation, node),
  );
  if (open === undefined) await refuseAsEnded(visit);
  else if (wantsPage(response)) {
    const page = questionPage({ prompt: wait?.prompt, ...open, answers }, nowMs(), refusal?.detail);
    respondWithPage(response, refusal ? problemTypes[refusal.type].status : 200, page);
  } else if (refusal === undefined)
    respondWithJson(response, 200, invocation, { invocation, ...open, answer: wait?.answer });
  else refuseRequest(response, { ...refusal, detail: `${refusal.detail} The wait is still open.` });
}

async function takeAnswer(visit: Visit): Promise<void> {
  const { address, response, invocation, node, wait, answers, codec, nowMs } = visit;
  const { cluster, invocations } = address.services;
  const { 'content-type': contentType = '', 'idempotency-key': sentKey } = response.req.headers;
  const isFromPage = wantsPage(response);
  const bytes = await receiveBody(response, cluster);
  const read = bytes.ok
    ? await readAnswer(codec, { bytes: bytes.value, contentType, isFromPage }, answers)
    : bytes;
  if (!read.ok) return show(visit, read.failure);
  const resume = { value: read.value, by: 'link' } as const;
  const key = sentKey?.toString();
  const digests = new Map(key === undefined ? [] : [['value', digestOf(resume.value)]]);
  const identity = identifyRequest(key, 'link', digests, digestOf);
  const resumed = identity.ok
    ? await address.use(() => invocations.waits.resume(invocation, node, resume, identity.value))
    : identity;
  if (resumed?.ok !== true) {
    const failure = resumed?.failure;
    // A retry has changed the wait's answer since it was read here.
    if (failure?.type === 'invalid-request') return refuseRequest(response, failure);
    return isFromPage && failure?.type === 'value-too-large'
      ? show(visit, { ...failure, detail: 'The answer is too long.' })
      : refuseAsEnded(visit, failure);
  }
  if (!isFromPage) return respondAsAccepted(response, invocation, resumed.value === 'replayed');
  const isYes = answers.yesNo && answerAt(JSON.parse(read.value), answers.yesNo.path) === true;
  return respondWithPage(response, 202, savedPage(wait?.prompt, isYes, nowMs()));
}

async function answerVisit(visit: Visit): Promise<void> {
  const { response, wait } = visit;
  const { method } = response.req;
  const shared = { origins: originsOf(wait?.cors) };
  if (shared.origins !== undefined && preflightMethodOf(response.req) !== undefined)
    return answerPreflight(shared, ALLOW.join(', '), response);
  setCorsHeaders(shared, response);
  // `GET` changes nothing, since mail programs open links.
  if (method === 'GET' || method === 'HEAD') return show(visit);
  if (method === 'POST') return takeAnswer(visit);
  response.setHeader('allow', ALLOW.join(', '));
  const hint = method === 'OPTIONS' ? ' Name the origins of pages in the "cors" of the wait.' : '';
  const detail = `This address takes ${ALLOW.join(', ')}, not ${method}.${hint}`;
  return refuse(response, 'method-not-allowed', detail, { allow: ALLOW });
}

export async function answerResumeLink(
  { codec, nowMs }: LinkDependencies,
  address: Address,
  response: ServerResponse,
): Promise<void> {
  const { cluster, runs, invocations } = address.services;
  const link = waitOfLink(cluster.signer, cluster.space, address.parts);
  response.setHeader('cache-control', 'no-store').setHeader('vary', 'Accept');
  if (link === undefined) {
    if (wantsPage(response)) respondWithPage(response, 404, NO_SUCH_LINK);
    else refuseRequest(response, NOTHING_HERE);
    return;
  }
  try {
    const dags = await address.use(() => runs.dagsOf(link.invocation));
    const node = await address.use(() => invocations.waits.pathOf(link.invocation, link.node));
    await answerVisit({
      codec,
      nowMs,
      address,
      response,
      ...link,
      node,
      ...waitAnswersOf(dags ?? [], node),
    });
  } catch (error) {
    if (!wantsPage(response)) throw error;
    respondWithPage(response, problemTypes[failureOfRefusal(error).type].status, TRY_AGAIN);
  }
}
