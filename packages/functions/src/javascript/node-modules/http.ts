/**
 * `node:http` and `node:https` in an artifact: requests, and the classes that frameworks build on.
 */
import { Agent } from 'unenv/node/internal/http/agent';
import { METHODS, STATUS_CODES } from 'unenv/node/internal/http/constants';
import { ClientRequest, type RequestOptions } from './http/client-request.ts';
import {
  IncomingMessage,
  OutgoingMessage,
  ServerResponse,
  validateHeaderName,
  validateHeaderValue,
} from './http/messages.ts';
import { standIn as stream } from './stream.ts';

type Listener = (message: IncomingMessage) => void;
type Argument = string | URL | RequestOptions | Listener | undefined;

function optionsOf(argument: Argument): RequestOptions {
  if (typeof argument !== 'string' && !(argument instanceof URL))
    return typeof argument === 'object' ? argument : {};
  const { protocol, hostname, port, pathname, search, username, password } = new URL(argument);
  const auth = username === '' ? null : decodeURIComponent(`${username}:${password}`);
  return { protocol, hostname, port, path: pathname + search, auth };
}

function clientFor(protocol: string) {
  const request = (...values: readonly Argument[]): ClientRequest => {
    const options = { ...optionsOf(values[0]), ...optionsOf(values[1]) };
    const made = new ClientRequest({ ...options, protocol: options.protocol ?? protocol });
    const listener = values.find((value) => typeof value === 'function');
    return listener === undefined ? made : made.once('response', listener);
  };
  const get = (...values: readonly Argument[]): ClientRequest => request(...values).end();
  return { Agent, get, globalAgent: new Agent(), request };
}

/** Adapters such as serverless-http take a server, and give it requests as events. */
class Server extends stream.Stream {
  constructor(...values: readonly unknown[]) {
    super();
    const listener = values.at(-1);
    if (typeof listener === 'function')
      this.on('request', (...message) => void Reflect.apply(listener, this, message));
  }

  listen(): never {
    throw new Error('A function cannot listen on a port. Export a handler, and give it a trigger.');
  }
}

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  http: {
    ...clientFor('http:'),
    ClientRequest,
    createServer: (...values: readonly unknown[]): Server => new Server(...values),
    IncomingMessage,
    METHODS,
    OutgoingMessage,
    Server,
    ServerResponse,
    STATUS_CODES,
    validateHeaderName,
    validateHeaderValue,
  },
  https: clientFor('https:'),
};
