/**
 * The triggers of other platforms that nothing fires here, and the missing members of the objects that those
 * platforms pass to a function.
 */
import { chooseExport, functionOf, nameOf, parametersOf } from '../source/find-entry.ts';
import type { AdapterSettings, FoundEntry } from '../source/found-entry.ts';
import { ITSELF, type ModuleExports, type Value } from '../source/module-exports.ts';
import { namesOf } from '../source/names.ts';
import { isFunctionNode, isNamed, nodesOf, textOf } from '../source/parse-module.ts';
import { listeningIn } from '../source/platform-globals.ts';
import { registrationsIn } from '../source/registrations.ts';
import type { SourceModule } from '../source/source-module.ts';
import { listenersOf, memberOf } from '../source/web-entry.ts';
import { FILES } from '../calls/node-modules.ts';
import {
  below,
  type Check,
  either,
  hasNot,
  hasOnly,
  type MissingMember,
  missingAmong,
  words,
} from './member-checks.ts';
import { checkOfEnv, envOfCallbacks, NO_BINDINGS } from './missing-bindings.ts';
import { missingOrigin, NO_ORIGIN } from './missing-origin.ts';
import { Reads, readsBelow } from './reads.ts';

const NO_PLACE = 'Requests have no geolocation data.';
const BY_CALLERS = 'The function gets what a request, a schedule or an invocation sends it.';

const REQUEST = either(
  below('cf', hasOnly('request.cf', words('colo country timezone httpProtocol'), NO_PLACE)),
  hasNot('The request', { 'geo.*': NO_PLACE }),
);
const OF_WORKER = words('cloud waitUntil passThroughOnException props');
const OF_CONTEXT = words(
  'request url params env data ip geo requestId site deploy cookies log json',
);

const webContext = (env: Check): Check =>
  either(
    hasNot('The context', { next: NO_ORIGIN, rewrite: NO_ORIGIN, 'geo.*': NO_PLACE }),
    hasOnly('The context', [...OF_WORKER, ...OF_CONTEXT]),
    below('site', hasOnly('context.site', ['name', 'url'])),
    below('deploy', hasOnly('context.deploy', ['context', 'published'])),
    below('request', REQUEST),
    below('env', env),
  );

const LAMBDA_EVENT: Check = either(
  (path) =>
    path.join() === 'Records'
      ? `No queue, bucket or stream of AWS calls a function here. ${BY_CALLERS}`
      : undefined,
  hasNot('An event at a URL', {
    'requestContext.authorizer':
      "An endpoint has no authorizer. Check the request's token in the function.",
    'requestContext.connectionId': 'An endpoint does not accept WebSockets.',
  }),
);
const LAMBDA_CONTEXT = hasOnly(
  'The context',
  words(`functionName functionVersion memoryLimitInMB invokedFunctionArn logGroupName logStreamName
    awsRequestId callbackWaitsForEmptyEventLoop toJSON getRemainingTimeInMillis cloud done succeed fail`),
);

const AZURE_CONTEXT = hasNot('The context', {
  extraInputs: NO_BINDINGS,
  extraOutputs: NO_BINDINGS,
  df: 'Durable Functions do not exist. Use a flow.',
  'executionContext.functionDirectory': FILES,
});
const azureBindings = (input: string): Check =>
  below('bindings', hasOnly('context.bindings', ['req', 'res', input], NO_BINDINGS));

const EXPRESS_RESPONSE = hasNot('The response', {
  sendFile: FILES,
  download: FILES,
  render: FILES,
  revalidate: 'It needs the server of Next.js.',
});

const IS_READ =
  'The body has been read before the function is called, so its stream is empty. Use req.rawBody.';

const readsStream: Check = (path, { node, module }) => {
  const parent = namesOf(module.program).parentOf(node);
  const isIterated = path.length === 0 && parent?.type === 'ForOfStatement';
  const listens =
    path.join() === 'on' &&
    parent?.type === 'CallExpression' &&
    textOf(parent.arguments[0]) === 'data';
  return isIterated || listens || path.join() === 'pipe' ? IS_READ : undefined;
};

const EXPRESS_REQUEST = either(
  hasNot('The request', { cookies: 'Read the header cookie.' }),
  readsStream,
);
const GOOGLE_CONTEXT = hasOnly('The context', words('eventId timestamp eventType resource params'));

/** A function that a platform calls, with a check for each of its parameters. */
type Called = readonly [own: Value | undefined, ...checks: readonly (Check | undefined)[]];

export interface Subject {
  readonly entry: FoundEntry;
  /** The source, then its files. */
  readonly modules: readonly [SourceModule, ...SourceModule[]];
  readonly exports: ModuleExports;
  readonly variables: readonly string[];
}

function exportOf({ entry, modules: [source], exports }: Subject): Value | undefined {
  const chosen = chooseExport(source, exports, entry.exportName ?? 'default');
  const value = chosen.ok ? chosen.value.value : exports.of(source).get(ITSELF);
  return value && exports.follow(value);
}

function calledAsFetch(subject: Subject, adapter: AdapterSettings, env: Check): readonly Called[] {
  const { modules, exports } = subject;
  const { variant, routes, takesOnlyContext } = adapter;
  if (variant === 'listener')
    return modules
      .flatMap(listeningIn)
      .flatMap((listening) =>
        listenersOf(listening, exports).map((own): Called =>
          listening.event === undefined
            ? [own, REQUEST, hasOnly('The connection', ['remoteAddr', 'requestIP', 'cloud'])]
            : [own, below('request', REQUEST)],
        ),
      );
  const exported = exportOf(subject);
  if (variant === 'context') {
    const all = routes?.map(({ name }) => exports.of(modules[0]).get(name)) ?? [exported];
    return all.map((own) =>
      takesOnlyContext ? [own, webContext(env)] : [own, REQUEST, webContext(env)],
    );
  }
  const context = hasOnly('The context', OF_WORKER);
  return [
    [(exported && memberOf(exported, 'fetch')) ?? exported, REQUEST, env, context],
    [exported && memberOf(exported, 'scheduled'), undefined, env, context],
  ];
}

function calledOf(subject: Subject, env: Check): readonly Called[] {
  const { entry, modules, exports } = subject;
  const { adapter, isHandler } = entry;
  if (adapter?.form === 'fetch') return calledAsFetch(subject, adapter, env);
  if (adapter?.registered !== undefined)
    return registrationsOf(modules, adapter).map(({ given, form }) => [
      memberOf(exports.follow(given), 'handler') ?? given,
      undefined,
      form === 'azure' ? AZURE_CONTEXT : EXPRESS_RESPONSE,
    ]);
  const own = exportOf(subject);
  const second = isFunctionNode(own?.node) ? nameOf(parametersOf(own.node)[1]) : '';
  if (adapter?.form === 'google' && second === 'context') return [[own, undefined, GOOGLE_CONTEXT]];
  if (adapter?.form === 'google')
    return [[own, second === '' ? undefined : EXPRESS_REQUEST, EXPRESS_RESPONSE]];
  if (adapter?.form === 'azure') return [[own, either(AZURE_CONTEXT, azureBindings(second))]];
  const isLambda = adapter === undefined ? isHandler : adapter.form === 'lambda-1.0';
  // A wrapper may pass other arguments, or add to them.
  return isLambda && isFunctionNode(own?.node) ? [[own, LAMBDA_EVENT, LAMBDA_CONTEXT]] : [];
}

const registrationsOf = (modules: readonly SourceModule[], { registered }: AdapterSettings) =>
  modules
    .flatMap(registrationsIn)
    .filter(
      ({ name }) => registered?.name === undefined || (name ?? registered.name) === registered.name,
    );

const OF_AZURE = /^(?:storageQueue|serviceBus\w+|event(?:Hub|Grid))$/u;

/** With `config.api.bodyParser`, a function of Vercel asks for its request as a stream. */
function unparsedBodyIn(source: SourceModule, exports: ModuleExports): readonly MissingMember[] {
  const config = exports.of(source).get('config');
  const api = config && memberOf(exports.follow(config), 'api');
  const parser = api && memberOf(api, 'bodyParser');
  return parser?.node.type === 'Literal' && parser.node.value === false
    ? [{ ...parser, detail: IS_READ }]
    : [];
}

function missingTriggers(subject: Subject): readonly MissingMember[] {
  const { entry, modules, exports } = subject;
  const { adapter } = entry;
  const exported = exportOf(subject);
  const never = (name: string): string =>
    `Nothing calls ${name} here. Only requests and schedules are supported.`;
  if (adapter?.variant === 'listener')
    return modules
      .flatMap(listeningIn)
      .flatMap(({ call, module, event }): readonly MissingMember[] => {
        if (event !== undefined)
          return /^(?:fetch|scheduled)$/u.test(event)
            ? []
            : [{ node: call, module, detail: never(`a listener for ${event}`) }];
        return call.arguments.flatMap((node) =>
          ['routes', 'static', 'websocket'].flatMap((name) => {
            const option = memberOf(exports.follow({ node, module }), name);
            return option
              ? {
                  ...option,
                  detail: `The option ${name} has no effect here. Every request goes to fetch.`,
                }
              : [];
          }),
        );
      });
  if (adapter?.form === 'fetch')
    return ['queue', 'email', 'tail', 'websocket', 'routes'].flatMap((name) => {
      const method = exported && memberOf(exported, name);
      return method ? { ...method, detail: never(name) } : [];
    });
  if (adapter?.form === 'google') return unparsedBodyIn(modules[0], exports);
  if (adapter?.form !== 'azure') return [];
  if (adapter.registered !== undefined)
    return registrationsOf(modules, adapter).flatMap(({ method, call }) =>
      OF_AZURE.test(method)
        ? { ...call, detail: `The trigger of app.${method} does not exist here. ${BY_CALLERS}` }
        : [],
    );
  const own = exported && functionOf(exported, exports);
  const [, input, bound] = isFunctionNode(own?.node) ? parametersOf(own.node) : [];
  if (own && bound)
    return [
      {
        node: bound,
        module: own.module,
        detail: `No input binding fills this parameter. ${NO_BINDINGS}`,
      },
    ];
  return own && input && adapter.takesValue && !/timer/iu.test(nameOf(input))
    ? [
        {
          node: input,
          module: own.module,
          detail: `Azure's triggers other than HTTP and timers do not exist here. ${BY_CALLERS}`,
        },
      ]
    : [];
}

/** At Netlify, a returned URL asks for a rewrite. */
const rewritesIn = ({ node, module }: Value): readonly MissingMember[] =>
  [...nodesOf(node, (one) => one === node || !isFunctionNode(one))].flatMap((inner) =>
    inner.type === 'ReturnStatement' &&
    inner.argument?.type === 'NewExpression' &&
    isNamed(inner.argument.callee, 'URL')
      ? {
          node: inner,
          module,
          detail: `A function cannot rewrite to a URL. ${NO_ORIGIN} Return a Response.`,
        }
      : [],
  );

export function missingMembers(subject: Subject): readonly MissingMember[] {
  const { entry, modules, exports, variables } = subject;
  const env = checkOfEnv(variables);
  const isFetch = entry.adapter?.form === 'fetch';
  const ofParameters = calledOf(subject, env).flatMap(([value, ...checks]) => {
    const own = value && functionOf(value, exports);
    if (own === undefined || !isFunctionNode(own.node)) return [];
    const missing = parametersOf(own.node).flatMap((parameter, position) => {
      const check = checks[position];
      if (check === undefined) return [];
      const reads = new Reads(exports).bind(parameter, own.module).all;
      const ofRequest = check === REQUEST ? reads : readsBelow('request', reads);
      return [...missingAmong(reads, check), ...(isFetch ? missingOrigin(ofRequest) : [])];
    });
    return entry.adapter?.variant === 'context' ? [...missing, ...rewritesIn(own)] : missing;
  });
  const ofCallbacks = isFetch ? missingAmong(envOfCallbacks(modules, exports).all, env) : [];
  return [...missingTriggers(subject), ...ofParameters, ...ofCallbacks];
}
