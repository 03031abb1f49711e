/**
 * The arguments of Google's functions for events. The framework's own middleware converts between a push of
 * Pub/Sub, a background event and a CloudEvent. Its package exports none of it, hence the paths.
 */
import type { RequestHandler } from 'express';
import {
  getBinaryCloudEventContext,
  isBinaryCloudEvent,
} from '../../../node_modules/@google-cloud/functions-framework/build/src/cloud_events.js';
import { backgroundEventToCloudEventMiddleware } from '../../../node_modules/@google-cloud/functions-framework/build/src/middleware/background_event_to_cloud_event.js';
import { cloudEventToBackgroundEventMiddleware } from '../../../node_modules/@google-cloud/functions-framework/build/src/middleware/cloud_event_to_background_event.js';
import { legacyPubSubEventMiddleware } from '../../../node_modules/@google-cloud/functions-framework/build/src/pubsub_middleware.js';
import type { ExpressRequest } from './express.ts';
import { isFields } from './gateway-event.ts';
import type { HandlerContext } from './serve.ts';

export interface EventSignature {
  readonly middleware: readonly RequestHandler[];
  /** `undefined` if the request's body is only data. */
  readonly ofRequest: (req: ExpressRequest) => readonly unknown[] | undefined;
  /** An event around data that came without one. */
  readonly ofData: (data: unknown, context: HandlerContext) => readonly unknown[];
}

const TYPE = 'stormglass.invocation';

/** The framework's converter throws for a body that is no object. */
const toCloudEvent: RequestHandler = (req, res, next) =>
  isFields(req.body) ? backgroundEventToCloudEventMiddleware(req, res, next) : next();

function cloudEventOf(req: ExpressRequest): readonly unknown[] | undefined {
  const body: unknown = req.body;
  const traceparent = req.header('traceparent');
  const traced = (event: object) => [{ ...event, ...(traceparent && { traceparent }) }];
  if (isBinaryCloudEvent(req)) return traced({ ...getBinaryCloudEventContext(req), data: body });
  if (!isFields(body)) return undefined;
  const isStructured = typeof req.is('application/cloudevents+json') === 'string';
  return isStructured || 'data' in body || 'specversion' in body ? traced(body) : undefined;
}

function backgroundEventOf({ body }: { body: unknown }): readonly unknown[] | undefined {
  if (!isFields(body) || !('data' in body || 'context' in body)) return undefined;
  const { data, context, ...beside } = body;
  return [data, context ?? beside];
}

const BACKGROUND: EventSignature = {
  middleware: [legacyPubSubEventMiddleware, cloudEventToBackgroundEventMiddleware],
  ofRequest: backgroundEventOf,
  ofData: (data, { awsRequestId: eventId, functionName }) => [
    data,
    {
      eventId,
      timestamp: new Date().toISOString(),
      eventType: TYPE,
      resource: `/functions/${functionName}`,
      params: {},
    },
  ],
};

const asOne = (values: readonly unknown[] | undefined): readonly unknown[] | undefined =>
  values && [{ ...(isFields(values[1]) && values[1]), context: values[1], data: values[0] }];

export const EVENT_SIGNATURES: Readonly<Record<'cloudevent' | 'event' | 'legacy', EventSignature>> =
  {
    cloudevent: {
      middleware: [legacyPubSubEventMiddleware, toCloudEvent],
      ofRequest: cloudEventOf,
      ofData: (data, { awsRequestId: id, functionName }) => [
        {
          specversion: '1.0',
          id,
          source: `/functions/${functionName}`,
          type: TYPE,
          time: new Date().toISOString(),
          data,
        },
      ],
    },
    event: BACKGROUND,
    // Google's first runtime passed `(event, callback)`.
    legacy: {
      ...BACKGROUND,
      ofRequest: (req) => asOne(backgroundEventOf(req)),
      ofData: (data, context) => asOne(BACKGROUND.ofData(data, context)) ?? [],
    },
  };
