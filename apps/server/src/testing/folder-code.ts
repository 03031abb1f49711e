/**
 * Reads a folder as `stormglass deploy` does, saves it in a server in memory, and loads its functions
 * or their mocks.
 */
import { AssertionError } from 'node:assert';
import { resolve } from 'node:path';
import { bundleBody, type Problem } from '@stormglass/contract';
import { BundleImporter, type FunctionDrafter } from '@stormglass/control';
import { type MemoryServer, NO_ENDPOINTS } from '@stormglass/control/memory';
import { fail, type FunctionDefinition, settingsOf, succeed } from '@stormglass/core';
import { readPythonToSave } from '@stormglass/functions/python';
import type { BuildPlan } from '@stormglass/functions/source';
import { type Callee, type Entry, loadFunction, planInTest } from '@stormglass/functions/testing';
import { migrateBundle } from '@stormglass/migrations';
import { refused } from '../../../cli/src/base/command-failure.mjs';
import { FolderReader } from '../../../cli/src/folder/folder-reader.mjs';
import { FolderBundle } from '../../../cli/src/folder/read-folder.mjs';
import { makeFunctionDrafter } from '../adapters/functions/function-drafter.ts';
import { problemOf, schemaProblem } from '../http/problem-document.ts';

export interface CodeOptions {
  readonly functions?: Readonly<Record<string, Callee>>;
  readonly env?: Readonly<Record<string, string>>;
  /** The triggers that may start runs by themselves. An endpoint only answers the test, so each stays. */
  readonly triggers?: boolean | readonly string[];
}

const notBuilt = (): never => {
  throw new Error('A test builds nothing');
};

/** The script that stands in for a Python function must not be refused for that function's settings. */
const OF_PYTHON_ONLY = { keepWarm: undefined, annotations: undefined, locked: undefined };

/** Python does not run in Node. Such a function is saved with its real ports, and a call needs a mock. */
const withPythonPorts =
  (draft: FunctionDrafter): FunctionDrafter =>
  async (name, body, options) => {
    if (body.language !== 'python') return draft(name, body, options);
    const entry = readPythonToSave(body.source, body);
    if (!entry.ok) return fail({ ...entry.failure, function: name });
    const { form, parameters } = entry.value;
    const isHandler = form !== 'ports' && form !== 'cloudburst';
    const source = isHandler
      ? 'export const handler = (event, context) => {}'
      : 'export default () => {}';
    const { timeoutMs, env } = body;
    const drafted = await draft(
      name,
      { source, timeoutMs, env, ...settingsOf(body), ...OF_PYTHON_ONLY },
      options,
    );
    return drafted.ok && !isHandler ? succeed({ ...drafted.value, parameters }) : drafted;
  };

function chosenTriggers<Trigger extends { name: string; http?: unknown }>(
  all: readonly Trigger[],
  chosen: CodeOptions['triggers'],
): Trigger[] {
  if (typeof chosen === 'string')
    throw new TypeError('testFolder: triggers is false, or a list of names.');
  if (chosen !== false && !Array.isArray(chosen)) return [...all];
  const names: readonly unknown[] = chosen === false ? [] : chosen;
  const unknown = names.findIndex((name) => all.every((one) => one.name !== name));
  if (unknown !== -1) {
    const known = all.map(({ name }) => name).join(', ') || 'none';
    throw new TypeError(
      `testFolder: the folder has no trigger ${String(names[unknown])}. It has: ${known}.`,
    );
  }
  return all.map((fn) =>
    fn.http !== undefined || names.includes(fn.name) ? fn : { ...fn, enabled: false },
  );
}

export class FolderCode {
  readonly #folder: string;
  readonly #options: CodeOptions;
  readonly #onMockError: (error: unknown) => void;
  readonly #bundle: FolderBundle;
  readonly #plans = new Map<string, BuildPlan | undefined>();
  readonly #entries = new Map<string, Promise<Entry>>();

  constructor(folder: string, options: CodeOptions, onMockError: (error: unknown) => void) {
    this.#folder = resolve(folder);
    this.#options = options;
    this.#onMockError = onMockError;
    this.#bundle = new FolderBundle(new FolderReader(folder));
  }

  /** Throws where a deploy would be refused, with the file and the line. */
  async saveIn(server: MemoryServer): Promise<void> {
    const { env, functions: mocks = {} } = this.#options;
    this.#bundle.checkDeclarations({ withPackages: false });
    const sent = migrateBundle(JSON.parse(this.#bundle.text));
    const parsed = bundleBody.safeParse(sent);
    if (!parsed.success) throw this.#refusal(schemaProblem(parsed.error, sent, 'body'));
    const functions = (parsed.data.functions ?? []).map((fn) =>
      env === undefined ? fn : { ...fn, env: { ...fn.env, ...env } },
    );
    const unknown = Object.keys(mocks).find((name) => functions.every((fn) => fn.name !== name));
    if (unknown !== undefined)
      throw new TypeError(`testFolder: the folder has no function ${unknown} to mock.`);
    const importer = new BundleImporter({
      ...server,
      endpoints: NO_ENDPOINTS,
      suspended: server.invocations.accepted.store.suspended,
      hasSecret: () => true,
      loadFunctions: notBuilt,
      draftFunction: withPythonPorts(
        makeFunctionDrafter({
          ...server,
          loadBuilder: notBuilt,
          analyzeFunction: async (source) => {
            const planned = planInTest(source);
            if (!planned.ok) return planned;
            this.#plans.set(source.name, planned.value.plan);
            return succeed({ ...planned.value, plan: undefined });
          },
        }),
      ),
    });
    const triggers = chosenTriggers(parsed.data.triggers ?? [], this.#options.triggers);
    const body = { ...parsed.data, functions, triggers, enableTriggers: true };
    const taken = await importer.take(body, { isDryRun: false, mayInstall: false, isDeploy: true });
    if (taken.ok) return;
    const problem = problemOf(taken.failure);
    if (!this.#bundle.leaveOut(problem)) throw this.#refusal(problem);
    await this.saveIn(server);
  }

  readonly entryOf = (definition: FunctionDefinition): Promise<Entry> => {
    const { name } = definition;
    const entry = this.#entries.get(name) ?? this.#load(definition);
    this.#entries.set(name, entry);
    // As on a server, a top level that has failed runs again with the next call.
    entry.catch(() => this.#entries.delete(name));
    return entry;
  };

  async #load(definition: FunctionDefinition): Promise<Entry> {
    const { name, parameters } = definition;
    const mock = new Map(Object.entries(this.#options.functions ?? {})).get(name);
    if (mock === undefined && this.#bundle.pathOf(name).endsWith('.py')) {
      // As a failed assertion, no error edge of a DAG can hide it.
      const message = `testFolder: ${name} is Python. Give it a mock in \`functions\`.`;
      const error = new AssertionError({ message });
      this.#onMockError(error);
      throw error;
    }
    if (mock === undefined) {
      const pathOf = (file?: string): string =>
        resolve(this.#folder, this.#bundle.pathOf(name, file));
      return loadFunction(definition, this.#plans.get(name), pathOf);
    }
    const call = async (cloud: unknown, ...values: readonly unknown[]): Promise<unknown> => {
      const named = parameters.map((parameter, index) => [parameter.name, values[index]] as const);
      try {
        return await mock(
          Object.fromEntries(named.filter(([, value]) => value !== undefined)),
          cloud,
        );
      } catch (error) {
        this.#onMockError(error);
        throw error;
      }
    };
    return [call, 0];
  }

  #refusal(problem: Problem): Error {
    return Object.assign(refused(this.#bundle.locate(problem)), { code: problem.type });
  }
}
