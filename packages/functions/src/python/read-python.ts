/**
 * Finds the function of a Python source, its form and its ports. The studio and the server both use this, and
 * neither runs the source. Whether the syntax is right is for CPython to say.
 */
import {
  askForForm,
  fail,
  type FunctionForm,
  type Parameter,
  type Result,
  succeed,
} from '@stormglass/core';
import { statementsOf } from './python-lines.ts';
import { type Defined, topLevelOf } from './top-level.ts';

export interface PythonEntry {
  readonly exportName: string;
  readonly form: FunctionForm;
  /** The forms that the source allows as well. */
  readonly otherForms: readonly FunctionForm[];
  /** Whether the function takes an event, and an endpoint sends its result as Lambda's. */
  readonly isHandler: boolean;
  readonly parameters: readonly Parameter[];
  /** Absent if the function cannot reach `cloud`. */
  readonly cloudPosition: number | undefined;
}

interface Named {
  readonly export?: string | undefined;
  readonly form?: FunctionForm | undefined;
  readonly files?: Readonly<Record<string, string>> | undefined;
}

const HANDLER_FORMS: readonly FunctionForm[] = ['lambda', 'lambda-1.0', 'openlambda'];
const FORMS: readonly FunctionForm[] = ['ports', ...HANDLER_FORMS, 'cloudburst'];
/** A variable `handler` often belongs to a logger. */
const OF_LOGGING = /\blogging\b|(?:Stream|File|Null|Queue|Rich|Log)Handler\b/u;

const parametersOf = (defined: Defined | undefined): readonly Parameter[] =>
  defined?.kind === 'def' ? defined.parameters : [];

const namesOf = (defined: Defined | undefined): readonly string[] =>
  parametersOf(defined).flatMap(({ name }) => (name === 'cloud' ? [] : name));

/** The form that the parameters show, whatever the function is called. */
function evidentForm(defined: Defined): FunctionForm | undefined {
  if (defined.kind === 'class')
    return defined.methods.get('run')?.[1]?.name === 'cloudburst' ? 'cloudburst' : undefined;
  const [first = '', second = '', third] = namesOf(defined);
  if (first === 'cloudburst') return 'cloudburst';
  const isContext = /^_*(?:(?:lambda_)?context|ctx)?$/u.test(second) && second !== '';
  return /^_*event$/u.test(first) && isContext && third === undefined ? 'lambda' : undefined;
}

function formOf(name: string, defined: Defined): FunctionForm {
  const evident = evidentForm(defined);
  if (evident !== undefined) return evident;
  const names = namesOf(defined);
  const [first, second] = names;
  if (name === 'lambda_handler') return 'lambda';
  if (name === 'f' && (defined.kind === 'value' || (first === 'event' && second === undefined)))
    return 'openlambda';
  if (name.endsWith('handler')) {
    if (defined.kind !== 'def' || defined.isOpen || first === 'event') return 'lambda';
    const isContext = /^_|context|ctx/u.test(second ?? '');
    if (names.length === 2 && (name === 'handler' || isContext)) return 'lambda';
  }
  if (first === '_') return /^_*(?:context|ctx)?$/u.test(second ?? '.') ? 'lambda' : 'cloudburst';
  return 'ports';
}

/** Only the names `handler`, `lambda_handler` and `cloudburst` are certain signs of a platform. */
function otherFormsOf(name: string, defined: Defined, form: FunctionForm): readonly FunctionForm[] {
  const isCertain =
    form === 'ports' ||
    defined.kind !== 'def' ||
    /^(?:lambda_)?handler$/u.test(name) ||
    namesOf(defined)[0] === 'cloudburst';
  return [
    ...(form === 'lambda-1.0' ? (['lambda'] as const) : []),
    ...(isCertain ? [] : (['ports'] as const)),
  ];
}

function chooseName(
  names: ReadonlyMap<string, Defined>,
  own: readonly string[],
): string | undefined {
  const handler = names.get('handler');
  if (names.has('lambda_handler')) return 'lambda_handler';
  if (handler?.kind === 'def' || (handler?.kind === 'value' && !OF_LOGGING.test(handler.text)))
    return 'handler';
  const evident = [...names].flatMap(([name, defined]) =>
    !name.startsWith('_') &&
    (evidentForm(defined) ?? (name === 'f' && namesOf(defined)[0] === 'event'))
      ? name
      : [],
  );
  // Beside another platform's function, a `main` without parameters is there to try it from a shell.
  const isScript = parametersOf(names.get('main')).length === 0 && evident.length === 1;
  if (own.includes('main') && !isScript) return 'main';
  if (own.includes('f')) return 'f';
  if (evident.length === 1) return evident[0];
  return own.length === 1 ? own[0] : undefined;
}

/** Whether a handler reads fields that only API Gateway's format 1.0 has, and none that only 2.0 has. */
function readsFormat1(texts: readonly string[], event: string): boolean {
  const code = texts
    .flatMap((text) => statementsOf(text).map(({ tokens }) => tokens.join(' ')))
    .join('\n')
    .replaceAll(/(?:\[|\. get \() ['"]([\w-]+)['"] (?:, \{ \} )?[\])]?/gu, '<$1>')
    .replaceAll(/ (?=[<=])|(?<=[=(]) /gu, '');
  if (/<(?:rawPath|rawQueryString|routeKey|http|cookies)>/u.test(code)) return false;
  if (/<(?:httpMethod|multiValueQueryStringParameters|resourcePath)>/u.test(code)) return true;
  const own = new RegExp(
    String.raw`\b${event}(?:<(?:path|resource|multiValueHeaders)>|<requestContext><identity>)`,
    'u',
  );
  if (own.test(code)) return true;
  const headers = /\bheaders=\(?\w+<headers>/u.test(code) ? '|\\bheaders' : '';
  const read = new RegExp(String.raw`(?:\b${event}<headers>${headers})<([\w-]+)>(?!=[^=])`, 'gu');
  const names = Array.from(code.matchAll(read), ([, name = '']) => name);
  return names.some((name) => /^[A-Z]/u.test(name) && !names.includes(name.toLowerCase()));
}

/** A class of Cloudburst has the ports of `run`, and then those of its constructor. */
function portsOf(defined: Defined, form: FunctionForm): readonly Parameter[] {
  const methods = defined.kind === 'class' ? ['run', '__init__'] : [];
  const all = [
    ...parametersOf(defined).slice(form === 'cloudburst' ? 1 : 0),
    ...methods.flatMap(
      (name) => (defined.kind === 'class' && defined.methods.get(name)?.slice(2)) || [],
    ),
  ];
  return all.filter(
    ({ name }, at) => name !== 'cloud' && all.findIndex((one) => one.name === name) === at,
  );
}

function missingOf(
  names: ReadonlyMap<string, Defined>,
  own: readonly string[],
  named: Named,
): string {
  const has =
    own.length === 0 ? 'no function' : `the function${own.length > 1 ? 's' : ''} ${own.join(', ')}`;
  if (named.export !== undefined)
    return `\`export\` names ${named.export}, but the source has ${has}.`;
  const app = names.get('app');
  if (app?.kind === 'value')
    return /\b(?:FunctionApp|DFApp)\s*\(/u.test(app.text)
      ? "The source makes a `FunctionApp`. Azure's form runs for JavaScript, but not for Python. Write a function `main`, or name one in `export`."
      : 'The source makes an `app`, as for WSGI or ASGI, and has no `main`. Wrap such an app in a Lambda `handler`, or set `export`.';
  return `The source has ${has}. Call one \`main\`, or name it in \`export\`.`;
}

/** Like {@link readPython}, but refuses an ambiguous source, unless it fits the saved version's form. */
export function readPythonToSave(
  source: string,
  named: Named,
  saved?: FunctionForm,
): Result<PythonEntry> {
  const entry = readPython(source, named);
  if (!entry.ok || named.form !== undefined) return entry;
  const { form, otherForms } = entry.value;
  const isFormat1 = saved === 'lambda-1.0' && form === 'lambda';
  if (isFormat1) return readPython(source, { ...named, form: saved });
  if (otherForms.length === 0 || saved === form) return entry;
  return fail({ type: 'unsupported-signature', detail: askForForm([form, ...otherForms]) });
}

export function readPython(source: string, named: Named): Result<PythonEntry> {
  const refuse = (detail: string) => fail({ type: 'unsupported-signature', detail });
  if (named.form !== undefined && !FORMS.includes(named.form))
    return refuse(`Python has the forms ${FORMS.join(', ')}, not ${named.form}.`);
  const { names } = topLevelOf(source);
  const own = [...names].flatMap(([name, { kind }]) =>
    kind === 'def' && !name.startsWith('_') ? name : [],
  );
  const chosen = named.export ?? chooseName(names, own);
  const defined = names.get(chosen ?? '');
  // The routes of an app are no functions to call.
  const isRoute =
    named.export === undefined &&
    new RegExp(String.raw`^@app\..*[\r\n]\s*(?:async )?def ${chosen}\(`, 'mu').test(source);
  if (chosen === undefined || defined === undefined || isRoute)
    return refuse(missingOf(names, own, named));
  const found = named.form ?? formOf(chosen, defined);
  const modules = Object.entries(named.files ?? {}).flatMap(([path, text]) =>
    path.endsWith('.py') ? text : [],
  );
  const isOlder =
    found === 'lambda' &&
    named.form === undefined &&
    readsFormat1([source, ...modules], namesOf(defined)[0] ?? 'event');
  const form = isOlder ? 'lambda-1.0' : found;
  const isHandler = HANDLER_FORMS.includes(form);
  const isClass = defined.kind === 'class' && form === 'cloudburst' && defined.methods.has('run');
  if (!isHandler && defined.kind !== 'def' && !isClass)
    return refuse(`${chosen} must be defined with \`def\`, so that its parameters can be read.`);
  const position = parametersOf(defined).findIndex(({ name }) => name === 'cloud');
  // Lambda's context and Cloudburst's library have a `cloud`.
  const implied = form === 'ports' || form === 'openlambda' ? undefined : Number(isHandler);
  return succeed({
    exportName: chosen,
    form,
    otherForms: named.form === undefined ? otherFormsOf(chosen, defined, form) : [],
    isHandler,
    parameters: isHandler ? [{ name: 'event', required: false }] : portsOf(defined, form),
    cloudPosition: position >= 0 ? position : implied,
  });
}
