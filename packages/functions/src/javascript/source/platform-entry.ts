/**
 * Finds a source's function among all forms, also those of other platforms, which run behind an adapter
 * (docs/guides/other-platforms.md). Only a server can build one, so a page that runs functions does without
 * this.
 */
import {
  type AdaptedForm,
  askForForm,
  type FunctionForm,
  isAdapted,
  type Result,
  succeed,
} from '@stormglass/core';
import {
  chooseExport,
  type ChosenExport,
  type EntryFinder,
  entryOfExport,
  exportNameOf,
  functionOf,
  GENERATOR,
  handlerOf,
  isCloud,
  isHandler,
  isStreamingHandler,
  isWhole,
  listed,
  type NamedEntry,
  nameOf,
  NO_FUNCTION,
  parametersOf,
  refuse,
} from './find-entry.ts';
import { adaptedEntry, type AdapterSettings, type FoundEntry } from './found-entry.ts';
import { ITSELF, ModuleExports, type Value } from './module-exports.ts';
import type { OwnFunction } from './parameter-uses.ts';
import { isFunctionNode, keyOf } from './parse-module.ts';
import {
  formOfObject,
  isInDoubt,
  makerOf,
  platformsFitting,
  readsFormat1,
  ROUTE_NAME,
  type Shape,
  shapeOf,
} from './possible-forms.ts';
import { type Registration, registrationsIn } from './registrations.ts';
import type { SourceModule } from './source-module.ts';
import {
  addressHeadersOf,
  contextSettingsOf,
  listenersOf,
  listeningAmong,
  routesAmong,
} from './web-entry.ts';

const AZURE_TRIGGERS =
  /^(?:http|get|post|put|patch|deleteRequest|timer|storageQueue|serviceBus\w+|event(?:Hub|Grid))$/u;
const NO_BINDINGS =
  "Azure's bindings do not exist here. Keep data with cloud, and reach services with fetch.";
const LISTENS = /^(?:[fF]astify|Koa|polka|restify)$/u;
const NO_SERVER =
  'This app of a web server needs a socket, which a function does not have. ' +
  'Export `handler = serverless(app)` with the package serverless-http, or use Express or Hono.';

const isExpressApp = (value: Value | undefined, exports: ModuleExports): boolean =>
  value !== undefined && makerOf(value, exports) === 'express';

function ownOf(value: Value | undefined, exports: ModuleExports): OwnFunction | undefined {
  const { node, module } = value === undefined ? {} : functionOf(value, exports);
  return isFunctionNode(node) && module !== undefined ? { node, module } : undefined;
}

const membersOf = ({ node, module }: Value): ReadonlyMap<string | undefined, Value> =>
  new Map(
    (node.type === 'ObjectExpression' ? node.properties : []).flatMap((property) =>
      'value' in property ? [[keyOf(property), { node: property.value, module }]] : [],
    ),
  );

function entryWith(adapter: AdapterSettings, own: OwnFunction | undefined): FoundEntry {
  const position = own?.node.params.findIndex(isCloud) ?? -1;
  return {
    ...adaptedEntry({ ...adapter, cloudPosition: position === -1 ? undefined : position }),
    cloud: own?.module.file === undefined ? own?.node.params[position] : undefined,
  };
}

function registeredEntry(
  all: readonly Registration[],
  exports: ModuleExports,
  named: NamedEntry,
): Result<FoundEntry> {
  const meant = all.filter(
    ({ name }) => named.export === undefined || (name ?? named.export) === named.export,
  );
  const [first, second] = meant;
  if (first === undefined || (second !== undefined && named.export === undefined)) {
    const names = listed(all.map(({ name = 'one with a computed name' }) => name));
    return refuse(`The source registers ${names}. Choose one: name it in "export".`, second?.call);
  }
  const { form, method, given, call } = first;
  const options = membersOf(exports.follow(given));
  if (form === 'azure' && !AZURE_TRIGGERS.test(method))
    return refuse(
      `app.${method} cannot run here. Only requests, timers and messages are supported.`,
      call,
    );
  if (LISTENS.test(makerOf(given, exports))) return refuse(NO_SERVER, given);
  const binding = ['return', 'extraInputs', 'extraOutputs'].find((name) => options.has(name));
  if (binding !== undefined) return refuse(NO_BINDINGS, options.get(binding));
  const own = ownOf(options.get('handler') ?? given, exports);
  const takesCallback = method === 'cloudEvent' && own && parametersOf(own.node).length > 1;
  return succeed(entryWith({ form, registered: { name: named.export }, takesCallback }, own));
}

/** The port of all parameters, then those that `main({ name })` names. */
function portsOfAction({ first, isFirstDestructured, ofFirst }: Shape): readonly string[] {
  const names = isFirstDestructured ? ofFirst.split('\n') : [];
  const isPort = (name: string): boolean => /^(?!__ow_|cloud$|params$)[a-z_$][\w$]*$/iu.test(name);
  return [first || 'params', ...new Set(names.filter(isPort))];
}

function settingsOf(
  form: AdaptedForm,
  shape: Shape | undefined,
  named: NamedEntry,
): AdapterSettings {
  const { first = '', second = '', count = 0, ofFirst = '', ofSecond = '' } = shape ?? {};
  if (form === 'google') {
    if (/^(?:cloud_?event|ce)$/iu.test(first))
      return { form, signature: 'cloudevent', takesCallback: count > 1 };
    if (second === 'callback') return { form, signature: 'legacy', takesCallback: true };
    const isEvent = second === 'context' || count === 1;
    return isEvent ? { form, signature: 'event', takesCallback: count > 2 } : { form };
  }
  if (form === 'openwhisk') {
    const isAlsoPlain = named.form === undefined && shape?.isFirstDestructured === false;
    return { form, ports: shape ? portsOfAction(shape) : ['params'], isAlsoPlain };
  }
  if (form === 'openfaas')
    return { form, takesValue: second === 'callback', takesCallback: ofSecond !== '' || count > 2 };
  if (form !== 'azure') return { form };
  const isHttp = /^(?:|req(?:uest)?)$/u.test(second) || /^(?:bindings\.)?re[qs]\b/mu.test(ofFirst);
  const takesCallback = /^(?:done|res\.(?:send\w*|json|end))\b/mu.test(ofFirst);
  return { form, takesValue: !isHttp, takesCallback, inputName: second };
}

interface Search {
  readonly exports: ModuleExports;
  /** The source, and the files that it imports. */
  readonly modules: readonly [SourceModule, ...SourceModule[]];
  readonly named: NamedEntry;
}

/** The forms that an export may have. More than one means that it is ambiguous. */
function formsOf(
  chosen: ChosenExport,
  { exports, modules, named }: Search,
): readonly FunctionForm[] {
  const { value } = chosen;
  const name = isWhole(chosen.name) ? 'default' : chosen.name;
  const saved = named.saved?.form;
  if (name === 'fetch') return ['fetch'];
  if (ROUTE_NAME.test(name)) return saved === 'ports' ? ['fetch', 'ports'] : ['fetch'];
  if (isExpressApp(value, exports)) return ['google'];
  const own = ownOf(value, exports);
  const shape = own && shapeOf(own, exports);
  const mayBeHandler = isHandler(chosen, exports);
  const ofLambda: readonly FunctionForm[] = readsFormat1(shape, modules, saved === 'lambda')
    ? ['lambda-1.0', 'lambda']
    : ['lambda'];
  if (isStreamingHandler(value, exports)) return ofLambda;
  if (shape === undefined) {
    if (mayBeHandler) return ofLambda;
    return [(value && formOfObject(value, exports)) ?? 'ports'];
  }
  const fitting = platformsFitting(name, shape);
  if (name === 'handler') {
    // A library may make a handler of another platform's function.
    const isMade = value !== undefined && !isFunctionNode(exports.follow(value).node);
    const isOther = /^(?:res|response)$/u.test(shape.second) || shape.first === 'context';
    return isOther && !isMade ? [...fitting, ...ofLambda] : ofLambda;
  }
  if (mayBeHandler || (shape.first === 'event' && fitting.length > 0))
    return [...ofLambda, ...fitting, 'ports'];
  const isKept = saved !== undefined && fitting.includes(saved);
  return isKept || isInDoubt(name, shape) ? [...fitting, 'ports'] : ['ports'];
}

/** The form of the saved function, if the new version may still have it. */
function keptFormOf(
  forms: readonly FunctionForm[],
  own: OwnFunction | undefined,
  { saved }: NamedEntry,
): FunctionForm | undefined {
  if (saved?.form === 'lambda-1.0' && forms.includes('lambda')) return saved.form;
  if (saved === undefined || !forms.includes(saved.form)) return undefined;
  // Other parameters mean other code, such as another platform's in place of a template.
  const names = own === undefined ? [] : parametersOf(own.node).slice(0, 2).map(nameOf);
  const hasOtherPorts = saved.form === 'ports' && names.join() !== saved.ports.slice(0, 2).join();
  return hasOtherPorts ? undefined : saved.form;
}

function adaptedExport(
  form: AdaptedForm,
  chosen: ChosenExport,
  search: Search,
): Result<FoundEntry> {
  const { exports, named } = search;
  const { name, value, isUnexported } = chosen;
  const followed = value && exports.follow(value);
  const method = followed && membersOf(followed).get(form === 'fetch' ? 'fetch' : 'handle');
  const mayBeObject =
    (form === 'fetch' || form === 'knative') && followed?.node.type === 'ObjectExpression';
  if (
    mayBeObject
      ? formOfObject(followed, exports) !== form
      : NO_FUNCTION.test(followed?.node.type ?? '')
  )
    return refuse(`The export \`${name}\` is not what the form ${form} calls.`, value);
  const own = ownOf(method ?? value, exports);
  if (own?.node.generator === true) return refuse(GENERATOR, own);
  const shape = own && shapeOf(own, exports);
  if (form === 'azure' && /^bindings\.(?!\w*res(?:ponse)?\b)\w+.*=$/imu.test(shape?.ofFirst ?? ''))
    return refuse(NO_BINDINGS, own);
  const handler = form === 'lambda-1.0' ? handlerOf(chosen, exports) : undefined;
  const takesCallback = handler?.ok === true && handler.value.takesCallback;
  const [module] = search.modules;
  const ofWeb = form === 'fetch' && {
    addressHeaders: addressHeadersOf(search.modules),
    ...(!mayBeObject && contextSettingsOf({ chosen, shape, module, named }, exports)),
  };
  const entry = entryWith({ takesCallback, ...settingsOf(form, shape, named), ...ofWeb }, own);
  // Knative's adapter takes all exports, to find `init` beside `handle`.
  const isAll =
    (form === 'knative' && name === 'handle' && !isUnexported) ||
    entry.adapter?.routes !== undefined;
  return succeed({ ...entry, exportName: isAll ? undefined : exportNameOf(name), isUnexported });
}

/** Among several exported functions, the only one that may be a platform's. */
function onlyOfPlatform(module: SourceModule, search: Search): ChosenExport | undefined {
  const [first, second] = Array.from(search.exports.of(module), ([name, value]) => ({
    name,
    value,
    isUnexported: false,
  })).filter(
    (chosen) =>
      isExpressApp(chosen.value, search.exports) ||
      (ownOf(chosen.value, search.exports) !== undefined && formsOf(chosen, search)[0] !== 'ports'),
  );
  return second === undefined ? first : undefined;
}

function listeningEntry({ exports, modules, named }: Search): FoundEntry | undefined {
  const listening = listeningAmong(modules, exports.of(modules[0]), named);
  if (listening === undefined) return undefined;
  const hasGlobalVariables = listening.event !== undefined;
  const own = hasGlobalVariables ? undefined : ownOf(listenersOf(listening, exports)[0], exports);
  const addressHeaders = addressHeadersOf(modules);
  return entryWith(
    { form: 'fetch', variant: 'listener', registered: {}, hasGlobalVariables, addressHeaders },
    own,
  );
}

/** Fails with `unsupported-signature`. */
export const findAnyEntry: EntryFinder = (module, files, named) => {
  const exports = new ModuleExports(files);
  const all = exports.of(module);
  const modules = [module, ...files.parsed()] as const;
  const registrations = modules
    .flatMap(registrationsIn)
    .filter(({ form }) => form === (named.form ?? form));
  if (registrations.length > 0) return registeredEntry(registrations, exports, named);
  const search = { exports, modules, named };
  const listening = listeningEntry(search);
  if (listening !== undefined) return succeed(listening);
  const usual = chooseExport(module, exports, named.export);
  const mayBeRoutes =
    !usual.ok && named.export === undefined && (named.form ?? 'fetch') === 'fetch';
  const [route] = mayBeRoutes ? routesAmong(all, exports) : [];
  const other = () => (named.export === undefined ? onlyOfPlatform(module, search) : undefined);
  const chosen = usual.ok ? usual.value : (route ?? other());
  if (chosen === undefined) {
    const app = [...all.values()].find((value) => LISTENS.test(makerOf(value, exports)));
    return app === undefined && !usual.ok ? usual : refuse(NO_SERVER, app);
  }
  if (named.form !== undefined) return entryInForm(named.form, chosen, search);
  if (chosen.value && LISTENS.test(makerOf(chosen.value, exports)))
    return refuse(NO_SERVER, chosen.value);
  const forms = formsOf(chosen, search);
  const own = ownOf(chosen.value, exports);
  const isAmbiguous = forms.length > 1;
  const form = keptFormOf(forms, own, named) ?? (isAmbiguous ? undefined : forms[0]);
  if (form === undefined) return refuse(askForForm(forms), own);
  const found = entryInForm(form, chosen, search);
  return found.ok && isAmbiguous && form === 'ports'
    ? succeed({ ...found.value, keepsPorts: true })
    : found;
};

function entryInForm(form: FunctionForm, chosen: ChosenExport, search: Search): Result<FoundEntry> {
  const { exports, modules } = search;
  const members =
    chosen.value && form === 'ports' ? membersOf(exports.follow(chosen.value)) : undefined;
  const trigger = ['queue', 'email', 'tail'].find((name) => members?.has(name));
  if (trigger !== undefined)
    return refuse(
      `Nothing calls ${trigger} here. A Worker needs fetch or scheduled.`,
      members?.get(trigger),
    );
  if (!isAdapted(form)) return entryOfExport(chosen, exports, form);
  // `module.exports = { fetch, scheduled }` is one object, as a default export is.
  const whole = chosen.name === 'fetch' ? exports.of(modules[0]).get(ITSELF) : undefined;
  return adaptedExport(form, whole ? { ...chosen, name: ITSELF, value: whole } : chosen, search);
}
