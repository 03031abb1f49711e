/**
 * Answers the requests to the endpoints' port: finds the space, and tells triggers, links and Lambda's
 * calls apart. It knows nothing of the API.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { isApiKeySecret, isReserved, LAMBDA_SEGMENT } from '@stormglass/control';
import { StoreRefusal, type Timers } from '@stormglass/runtime';
import { isSameSecret } from '../../access/secrets.ts';
import type { BodyCodec } from '../../http/body-codec.ts';
import { answerTrigger, pathsAt } from './answer-trigger.ts';
import type { CallDependencies } from './call-endpoint.ts';
import { type Address, addressOf, NOTHING_HERE, type Spaces } from './endpoint-address.ts';
import { keyHeaderOf, withWebhookId } from './endpoint-identity.ts';
import {
  answerLambda,
  isLambdaForMachine,
  refuseLambdaWithoutSpace,
} from './lambda/lambda-invoke.ts';
import { refuse, refuseRequest } from './respond.ts';
import { isResumeLink } from './link-address.ts';
import { answerResumeLink } from './resume-link.ts';
import { type Route, routeFor } from './route-table.ts';
import { Watches } from './watches.ts';

type Asked = Pick<IncomingMessage, 'method' | 'url' | 'headers'>;

export interface EndpointsAppOptions {
  readonly spaces: Spaces;
  readonly codec: BodyCodec;
  readonly token: string | undefined;
  readonly nowMs: () => number;
  readonly timers: Pick<Timers, 'after'>;
  readonly statedUrl?: CallDependencies['statedUrl'];
  readonly tracing?: CallDependencies['tracing'];
  readonly onBug: (error: unknown) => void;
}

const isLambda = ({ parts }: Address): boolean => isReserved(parts) && parts[0] === LAMBDA_SEGMENT;

/** The controller has the queue and the runs that wait, and counts limits. */
function needsController(
  { services: { triggers, catalog } }: Address,
  route: Route | undefined,
): boolean {
  if (route?.http.async === true) return true;
  const open = route && triggers.portsOf(route.trigger);
  return open?.ok === true && catalog.needsController(open.value.target);
}

export class EndpointsApp {
  readonly watches: Watches;
  readonly #options: EndpointsAppOptions;
  readonly #calls: CallDependencies;

  constructor(options: EndpointsAppOptions) {
    const { codec, nowMs, timers, token, tracing } = options;
    this.#options = options;
    const isCredential = (text: string): boolean =>
      isApiKeySecret(text) || (token !== undefined && isSameSecret(text, token));
    this.watches = new Watches(timers);
    this.#calls = {
      codec,
      nowMs,
      timers,
      isCredential,
      watches: this.watches,
      tracing,
      statedUrl: options.statedUrl,
    };
  }

  readonly route = (request: IncomingMessage, response: ServerResponse): void => {
    this.#answer(request, response).catch((error: unknown) => {
      if (!(error instanceof StoreRefusal)) {
        this.#options.onBug(error);
        refuse(
          response,
          'internal',
          "An internal error occurred in this request; see the server's log.",
        );
      } else if (error.failure.type === 'space-not-found')
        refuse(response, NOTHING_HERE.type, NOTHING_HERE.detail);
      else refuseRequest(response, error.failure);
    });
  };

  /**
   * Whether a machine of a cluster answers the request itself. One with an idempotency key goes to the
   * controller: on two machines, both copies of a request would run, and only the second commit be dropped.
   */
  readonly isForMachine = (request: Asked): boolean => {
    const { spaces } = this.#options;
    const address = addressOf(request.url ?? '/', spaces);
    const { main } = spaces;
    if (!address.ok || address.value.services !== main) return false;
    if (!main.triggers.isCurrent || !main.apiKeys.isCurrent) return false;
    if (isLambda(address.value)) return isLambdaForMachine(address.value, request);
    const route = routeFor(pathsAt(address.value), request.method ?? '');
    if (isResumeLink(address.value) || needsController(address.value, route)) return false;
    const idPath = route && withWebhookId(route, request).idempotencyPath;
    return idPath === undefined && keyHeaderOf(request) === undefined;
  };

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { spaces } = this.#options;
    const address = addressOf(request.url ?? '/', spaces);
    if (!address.ok) {
      const { type, detail } = address.failure;
      if (type !== NOTHING_HERE.type || !refuseLambdaWithoutSpace(response))
        refuse(response, type, detail);
    } else if (isLambda(address.value)) await answerLambda(this.#options, address.value, response);
    else if (isResumeLink(address.value))
      await answerResumeLink(this.#options, address.value, response);
    else await answerTrigger(this.#calls, address.value, response);
  }
}
