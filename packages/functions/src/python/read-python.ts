/**
 * Finds the function of a Python source and its ports, with the editor's parser. So the studio and the server
 * agree, and neither runs the source. Whether the syntax is right is for CPython to say.
 */
import { parser } from '@lezer/python';
import { fail, type FunctionForm, type Parameter, type Result, succeed } from '@stormglass/core';

type Node = ReturnType<typeof parser.parse>['topNode'];

export interface PythonEntry {
  readonly exportName: string;
  readonly form: FunctionForm;
  readonly parameters: readonly Parameter[];
  readonly cloudPosition: number | undefined;
  /** The imports before any other statement, each with the top-level modules that it names. */
  readonly leadingImports: readonly (readonly [string, readonly string[]])[];
}

function* childrenOf(node: Node | null): Generator<Node> {
  for (let child = node?.firstChild; child; child = child.nextSibling)
    if (child.name !== 'Comment') yield child;
}

/** Without `*args` and `**kwargs`. `/` is kept as a name. */
function parametersOf(definition: Node, textOf: (node: Node) => string): Parameter[] {
  const parameters: { name: string; required: boolean }[] = [];
  let before = '';
  let isNamed = false;
  for (const node of childrenOf(definition.getChild('ParamList'))) {
    const text = node.name === 'VariableName' || node.to - node.from <= 2 ? textOf(node) : '';
    if (before === '(' || before === ',') {
      isNamed = node.name === 'VariableName' || text === '/';
      if (isNamed) parameters.push({ name: text.normalize('NFKC'), required: true });
    }
    const last = parameters.at(-1);
    if (node.name === 'AssignOp' && isNamed && last !== undefined) last.required = false;
    before = node.name === '(' || node.name === ',' ? node.name : '';
  }
  return parameters;
}

/** The functions of the top level. A name that is assigned or imported there has `undefined`. */
export function topLevelOf(source: string) {
  const textOf = ({ from, to }: Node): string => source.slice(from, to);
  const names = new Map<string, Parameter[] | undefined>();
  const leadingImports: [string, string[]][] = [];
  let isLeading = true;
  for (const statement of childrenOf(parser.parse(source).topNode)) {
    const variables = statement.getChildren('VariableName').map(textOf);
    const definition =
      statement.name === 'DecoratedStatement'
        ? statement.getChild('FunctionDefinition')
        : statement;
    if (definition?.name === 'FunctionDefinition') {
      const name = definition.getChild('VariableName');
      if (name) names.set(textOf(name), parametersOf(definition, textOf));
    } else if (
      statement.name === 'AssignStatement' &&
      statement.firstChild?.name === 'VariableName'
    )
      names.set(variables[0] ?? '', undefined);
    else if (statement.name === 'ImportStatement') {
      for (const name of variables) names.set(name, undefined);
      if (isLeading) leadingImports.push([textOf(statement), variables]);
    }
    isLeading &&= statement.name === 'ImportStatement' || statement.firstChild?.name === 'String';
  }
  return { names, leadingImports };
}

function formOf(name: string, parameters: readonly Parameter[] | undefined): FunctionForm {
  const [first, second] = (parameters ?? []).map((one) => one.name);
  if (first === 'cloudburst' || (first === '_' && !name.endsWith('handler'))) return 'cloudburst';
  if (name === 'f' && first === 'event' && second === undefined) return 'openlambda';
  const isNamedSo = /^(?:lambda_)?handler$/u.test(name) && (!parameters || second !== undefined);
  return isNamedSo || (first === 'event' && second === 'context') ? 'lambda' : 'ports';
}

export function readPython(
  source: string,
  named: { readonly export?: string | undefined; readonly form?: FunctionForm | undefined },
): Result<PythonEntry> {
  const refuse = (detail: string) => fail({ type: 'unsupported-signature', detail });
  const { names, leadingImports } = topLevelOf(source);
  const own = [...names].flatMap(([name, found]) => (found && !name.startsWith('_') ? name : []));
  const exportName =
    named.export ??
    ['lambda_handler', 'handler'].find((name) => names.has(name)) ??
    ['main', 'f'].find((name) => own.includes(name)) ??
    (own.length === 1 ? own[0] : undefined);
  if (exportName === undefined || !names.has(exportName)) {
    const has = own.length === 0 ? 'no function' : `the functions ${own.join(', ')}`;
    return refuse(`The source has ${has}. Call one \`main\`, or name it in \`export\`.`);
  }
  const found = names.get(exportName);
  const form = named.form ?? formOf(exportName, found);
  const isHandler = form === 'lambda' || form === 'openlambda';
  if (!isHandler && found === undefined) return refuse(`${exportName} must be made with \`def\`.`);
  if (!isHandler && found?.some(({ name }) => name === '/'))
    return refuse('Values are passed by name, so take the `/` out of the signature.');
  const position = found?.findIndex(({ name }) => name === 'cloud') ?? -1;
  const ports = (found ?? []).slice(form === 'cloudburst' ? 1 : 0);
  return succeed({
    exportName,
    form,
    parameters: isHandler
      ? [{ name: 'event', required: false }]
      : ports.filter(({ name }) => name !== 'cloud'),
    cloudPosition: position < 0 ? (form === 'cloudburst' ? 0 : undefined) : position,
    leadingImports,
  });
}
