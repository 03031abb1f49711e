/**
 * The code that a replay runs, which is the run's own or the draft over the published code, and the run's
 * arguments bound to it.
 */
import type { RunFact } from '@stormglass/contract';
import {
  codeTextsOf,
  type Dag,
  type FunctionDefinition,
  type Result,
  succeed,
} from '@stormglass/core';
import type { Argument, BroughtDefinitions, Random } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { jsonOrNothing } from '../effects/traced-run.ts';
import { partsOf, type Program } from '../protocol/program.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { bindTarget } from '../requests/bind-target.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { isRecord, isReference } from '../service/json-values.ts';
import { codeDigestOf } from './code-digest.ts';
import { CannotReplay } from './past.ts';

export interface Code {
  /** The target's name. A function keeps the name that it had in the run, since that is its call's path. */
  readonly name: string;
  /** A DAG that is the target comes first. */
  readonly definitions: BroughtDefinitions;
}

/** How the history has the value of a key trigger's change, which the run reads itself. */
const CHANGE = /^(?<change>\{"key":.*),"value":\{"\$ref":(?<key>"(?:[^"\\]|\\.)*")\}\}$/su;

function withChange(argument: Argument): Argument {
  const { change, key } =
    ('value' in argument ? CHANGE.exec(argument.value)?.groups : undefined) ?? {};
  return key === undefined ? argument : { ref: JSON.parse(key), change: `${change}}` };
}

/** Binding takes each value as JSON text. */
function withTexts(value: unknown, depth: number): unknown {
  if (depth === 0) return isReference(value) ? value : JSON.stringify(value);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, withTexts(one, depth - 1)]),
  );
}

export class ReplayedCode {
  readonly #catalog: Catalog;
  readonly #random: Random;
  readonly #draft: BroughtDefinitions;
  /** By the program's text. The scheduler plans each object of definitions once. */
  readonly #own = new Map<string, Promise<Code>>();
  readonly #drafted = new Map<string, Code>();

  constructor(catalog: Catalog, random: Random, draft: BroughtDefinitions) {
    this.#catalog = catalog;
    this.#random = random;
    this.#draft = draft;
  }

  /** The versions that the run ran. */
  ownOf({ program, startedAtMs }: RunRecord): Promise<Code> {
    const code = this.#own.get(program.text) ?? this.#load(program, startedAtMs);
    this.#own.set(program.text, code);
    return code;
  }

  async #load(program: Program, atMs: number): Promise<Code> {
    const catalog = this.#catalog;
    // These include the callees of a run that has not recorded them, but none whose name was computed.
    const reached = await catalog.earlierDefinitionsOf(program, atMs);
    if (reached === undefined)
      throw new CannotReplay(
        'not-kept',
        `The archive no longer has the versions that ${program.name} ran.`,
      );
    const dags = new Map(reached.dags.map((dag) => [dag.name, dag]));
    const functions = new Map(reached.functions.map((fn) => [fn.name, fn]));
    for (const { name, ...reference } of partsOf(program, 'dag')) {
      const dag = dags.get(name) ?? (await catalog.dags.version({ ...reference, name }));
      if (dag !== undefined) dags.set(name, { ...dag, name });
    }
    for (const { name, ...reference } of program.functions) {
      const fn = functions.get(name) ?? (await catalog.functions.version({ ...reference, name }));
      if (fn !== undefined) functions.set(name, { ...fn, name });
    }
    const definitions = {
      dags: [...dags.values()],
      functions: Array.from(functions.values(), (fn) => this.#brought(fn)),
    };
    return { name: program.name, definitions };
  }

  /** The draft over the published code. */
  draftedOf({ program }: RunRecord): Code {
    const known = this.#drafted.get(`${program.id} ${program.name}`);
    if (known !== undefined) return known;
    const { name } = this.#catalog.of(program.kind).newest(program) ?? program;
    const find = this.#catalog.lookup(this.#draft);
    const [dag, fn] = program.kind === 'dag' ? [find.dag(name)] : [undefined, find.function(name)];
    if ((dag ?? fn) === undefined)
      throw new CannotReplay(
        'not-kept',
        `${name} has been deleted, and the draft does not have it.`,
      );
    const { dags, functions } = this.#draft;
    const renamed =
      fn !== undefined && name !== program.name
        ? [this.#brought({ ...fn, name: program.name, nonce: undefined })]
        : [];
    const definitions = {
      dags: dag ? [dag, ...dags.filter((one) => one !== dag)] : dags,
      functions: [...functions, ...renamed],
    };
    const code = { name: dag?.name ?? program.name, definitions };
    this.#drafted.set(`${program.id} ${program.name}`, code);
    return code;
  }

  /** Executors know code by its name and version, and the name may mean another function by now. */
  #brought(fn: FunctionDefinition): FunctionDefinition {
    const draw = (): number => Math.floor(this.#random.next() * 2 ** 24);
    return {
      ...fn,
      version: -1 - (draw() * 2 ** 24 + draw()),
      savedVersion: Math.max(0, fn.version),
    };
  }

  identityOf(
    { definitions }: Code,
    kind: Program['kind'],
    name: string,
  ): Pick<RunFact, 'version' | 'digest'> {
    const lookup = this.#catalog.lookup(definitions);
    const found: Dag | FunctionDefinition | undefined = lookup[kind](name);
    const version = found && 'savedVersion' in found ? found.savedVersion : found?.version;
    return { version: Math.max(0, version ?? 0), digest: found && codeDigestOf(found) };
  }

  /** Whether the word is anywhere in a function's code or in the nodes and edges of a DAG, in any case. */
  mentions(code: Code, kind: Program['kind'], name: string, word: string): boolean {
    const find = this.#catalog.lookup(code.definitions);
    const fn = find.function(name);
    const dags = new Set(
      kind === 'dag' ? [find.dag(code.name), ...code.definitions.dags] : code.definitions.dags,
    );
    for (const dag of dags)
      for (const node of dag?.nodes ?? []) if (node.dag !== undefined) dags.add(find.dag(node.dag));
    return [
      ...(fn === undefined ? [] : [...codeTextsOf(fn), fn.artifact?.code ?? '']),
      ...Array.from(dags, (dag) => JSON.stringify([dag?.nodes, dag?.edges])),
    ].some((text) => text.toLowerCase().includes(word.toLowerCase()));
  }

  targetOf(
    { name, definitions }: Code,
    kind: Program['kind'],
  ): Dag | FunctionDefinition | undefined {
    return this.#catalog.lookup(definitions)[kind](name);
  }

  /** The parameters that a caller may give a value, as `node.parameter`. */
  portsOf({ name, definitions }: Code, kind: Program['kind']): readonly string[] {
    const find = this.#catalog.lookup(definitions);
    const { nodes, edges } = (kind === 'dag' ? find.dag(name) : undefined) ?? {
      nodes: [{ id: name, function: name }],
      edges: [],
    };
    return nodes.flatMap((node) =>
      (find.function(node.function ?? '')?.parameters ?? []).flatMap(({ name: parameter }) => {
        const isFed = edges.some((edge) => edge.to === node.id && edge.parameter === parameter);
        return isFed || ('arguments' in node && Object.hasOwn(node.arguments ?? {}, parameter))
          ? []
          : `${node.id}.${parameter}`;
      }),
    );
  }

  /** Fails as the run's request would have, if the arguments do not fit the code. */
  bind(
    { name, definitions }: Code,
    run: RunRecord,
    timeoutMs: number | undefined,
  ): Result<BoundRequest> {
    const depth = run.program.kind === 'dag' ? 2 : 1;
    const body = { arguments: withTexts(jsonOrNothing(run.arguments), depth) };
    const bound = bindTarget[run.program.kind](
      this.#catalog,
      name,
      body,
      { timeoutMs },
      definitions,
    );
    if (!bound.ok || run.trigger === undefined) return bound;
    const args = Array.from(bound.value.arguments, ([node, values]) => {
      return [
        node,
        new Map(Array.from(values, ([parameter, one]) => [parameter, withChange(one)])),
      ] as const;
    });
    return succeed({ ...bound.value, arguments: new Map(args) });
  }
}
