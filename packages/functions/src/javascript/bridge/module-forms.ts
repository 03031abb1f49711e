/**
 * Turns a loaded module into the function that `entries.ts` calls, for all but a plain default export. A
 * script runs in sloppy mode. This code is strict, so neither `caller` nor a stack trace leads to it.
 */
import type { FunctionDefinition } from '@stormglass/core';
import { install, watchReturn } from './entries.ts';
import { askPlaceholder, currentSlot } from './host.ts';
import {
  apply,
  defineProperty,
  ErrorConstructor,
  list,
  now,
  parse,
  PromiseConstructor,
  toText,
  TypeErrorConstructor,
} from './primordials.ts';

type UserFunction = (...values: readonly unknown[]) => unknown;

/** The frames of a package may come before the first of the author's. */
const STACK_FRAMES_OF_ARTIFACT = 60;

export interface FormSettings {
  readonly isScript: boolean;
  readonly isArtifact: boolean;
  /** The member of a script's exports to call. If absent, they are the function. */
  readonly exportName?: string | undefined;
  readonly env?: FunctionDefinition['env'];
  /** The index of `cloud` among the parameters, or -1. */
  readonly cloudPosition: number;
  readonly handler?:
    | {
        readonly functionName: string;
        readonly functionVersion: string;
        readonly memoryLimitInMB: string;
        readonly invokedFunctionArn: string;
        readonly takesCallback: boolean;
      }
    | undefined;
}

const variablesOf = (env: NonNullable<FormSettings['env']>): object =>
  Object.fromEntries(
    Object.entries(env).map(([name, value]) => [
      name,
      typeof value === 'string' ? value : askPlaceholder(value.$secret),
    ]),
  );

/** Setting `TZ` changes Node's time zone. Here it would change nothing, and every date would be wrong. */
const ZONE = {
  configurable: true,
  set(zone: unknown): void {
    if (!/^(?:Etc\/)?(?:UTC|GMT)$/iu.test(String(zone)))
      throw new TypeError(
        "process.env.TZ cannot be set: a function's time zone is UTC. Pass timeZone where a date is formatted.",
      );
  },
};

const withFixedZone = (env: object): object =>
  'TZ' in env ? env : Object.defineProperty(env, 'TZ', ZONE);

/** Code that finds a `process` asks it whether this is Node. */
const PROCESS = {
  versions: {},
  nextTick: (callback: UserFunction, ...values: readonly unknown[]): void =>
    void Promise.resolve().then(() => callback(...values)),
};

/** The globals that this form has beside the usual ones. */
export function globalsOf(settings: FormSettings, globalObject: object): Record<string, unknown> {
  return {
    ...(settings.env && {
      process: { __proto__: PROCESS, env: withFixedZone(variablesOf(settings.env)) },
    }),
    ...(settings.isScript && { global: globalObject }),
    // The browser builds of packages look for their globals there.
    ...(settings.isArtifact && { self: globalObject }),
  };
}

/** A build has replaced every `require` that can succeed. */
function requireMissing(specifier: unknown): never {
  const error = new ErrorConstructor(`Cannot find module '${toText(specifier)}'`);
  throw defineProperty(error, 'code', { value: 'MODULE_NOT_FOUND', enumerable: true });
}

function runScript(body: UserFunction, exportName: string | undefined): unknown {
  const module: { exports: Record<string, unknown> | undefined } = { exports: {} };
  const require = (specifier: unknown): never => requireMissing(specifier);
  apply(body, module.exports, [module.exports, require, module]);
  return exportName === undefined ? module.exports : module.exports?.[exportName];
}

let nextCall = { runId: '', leftMs: 0, nowMs: now };

/** Tells a handler about the call that starts next. */
export function announceCall(runId: string, leftMs: number, nowMs = now): void {
  nextCall = { runId, leftMs, nowMs };
}

type Callback = (error?: unknown, result?: unknown) => void;
type HandlerSettings = NonNullable<FormSettings['handler']>;

function contextOf(handler: HandlerSettings, cloud: unknown, callback: Callback): object {
  const { runId, leftMs, nowMs } = nextCall;
  const deadlineMs = nowMs() + leftMs;
  const data = {
    functionName: handler.functionName,
    functionVersion: handler.functionVersion,
    memoryLimitInMB: handler.memoryLimitInMB,
    invokedFunctionArn: handler.invokedFunctionArn,
    logGroupName: `/aws/lambda/${handler.functionName}`,
    logStreamName: runId,
    awsRequestId: runId,
    callbackWaitsForEmptyEventLoop: false,
  };
  return {
    ...data,
    // Handlers log their context, or return it.
    toJSON: () => data,
    getRemainingTimeInMillis: () => (deadlineMs > nowMs() ? deadlineMs - nowMs() : 0),
    cloud,
    // As Lambda's first runtimes ended a call.
    done: callback,
    succeed: (result: unknown) => callback(null, result),
    fail: (error: unknown) => callback(error ?? 'The handler failed'),
  };
}

/** `(event, context, callback)`, with `cloud` between them where the signature has it. */
function handlerArguments(own: readonly unknown[], cloud: unknown, position: number): unknown[] {
  const values = list<unknown>();
  for (let index = 0; index < own.length; index += 1)
    values[index < position ? index : index + 1] = own[index];
  values[position] = cloud;
  return values;
}

const isThenable = (value: unknown): boolean =>
  typeof (value as { then?: unknown } | null | undefined)?.then === 'function';

function asHandler(own: UserFunction, handler: HandlerSettings, position: number): UserFunction {
  const waits = handler.takesCallback || own.length - (position < own.length ? 1 : 0) > 2;
  return (event = {}, cloud) => {
    /** Gives the result that the handler has called back with, or throws its error. */
    let answer: (() => unknown) | undefined;
    let wake: ((nothing: undefined) => void) | undefined;
    const callback: Callback = (error, result) => {
      const thrown = typeof error === 'string' ? new ErrorConstructor(error) : error;
      answer ??= () => {
        if (thrown === undefined || thrown === null) return result;
        // oxlint-disable-next-line typescript/only-throw-error -- the handler's own value, whatever it is
        throw thrown;
      };
      wake?.(undefined);
    };
    const values = [event, contextOf(handler, cloud, callback), callback];
    const result: unknown = apply(own, undefined, handlerArguments(values, cloud, position));
    const end = (returned: unknown): unknown => (answer === undefined ? returned : answer());
    if (!waits || isThenable(result)) watchReturn(currentSlot(), result);
    if (isThenable(result)) return new PromiseConstructor((done) => done(result)).then(end);
    if (answer !== undefined || !waits) return end(result);
    const calledBack = new PromiseConstructor((done) => {
      wake = done;
    });
    return calledBack.then(end);
  };
}

type Entry = [own: UserFunction, cloudPosition: number];

/** Runs the rest of a top level that awaits, if there is one. */
let finishLoad: (() => Promise<Entry>) | undefined;

/** The top level runs as a part of the first call, and again with the next call if it has failed. */
function entryAfter(load: () => Promise<unknown>, settings: FormSettings): Entry {
  let entry: Entry | undefined;
  const finish = async (): Promise<Entry> =>
    (entry ??= entryOf(await load(), { ...settings, isScript: false, isArtifact: false }));
  finishLoad = finish;
  const call = async (cloud: unknown, ...values: readonly unknown[]): Promise<unknown> => {
    const { 0: own, 1: position } = entry ?? (await finish());
    return apply(own, undefined, position < 0 ? values : handlerArguments(values, cloud, position));
  };
  return [call, 0];
}

/**
 * @param loaded the export of an ES module, or the body of a script as a function, which runs now
 * @returns the arguments of `install`
 */
export function entryOf(loaded: unknown, settings: FormSettings): [UserFunction, number] {
  const { isScript, exportName, cloudPosition, handler } = settings;
  const exported = isScript ? runScript(loaded as UserFunction, exportName) : loaded;
  if (typeof exported !== 'function') {
    const load = (exported as { stormglassLoad?: () => Promise<unknown> } | null)?.stormglassLoad;
    if (settings.isArtifact && load !== undefined) return entryAfter(load, settings);
    const subject = handler === undefined ? 'What the source exports' : 'The export `handler`';
    throw new TypeErrorConstructor(`${subject} is not a function, but ${typeof exported}.`);
  }
  const own = exported as UserFunction;
  return handler === undefined ? [own, cloudPosition] : [asHandler(own, handler, cloudPosition), 1];
}

let prepared: FormSettings | undefined;

/** Runs before any user code, in a realm of the function's own. */
export function prepareForm(settingsText: string): void {
  prepared = parse(settingsText) as FormSettings;
  Object.assign(globalThis, globalsOf(prepared, globalThis));
  if (prepared.isArtifact) ErrorConstructor.stackTraceLimit = STACK_FRAMES_OF_ARTIFACT;
}

export function installForm(loaded: unknown): void {
  const entry = entryOf(loaded, prepared as FormSettings);
  install(entry[0], entry[1]);
}

/** Replaces the function with one that only loads the module. */
export function installLoad(): void {
  install(async () => void (await finishLoad?.()), -1);
}
