/**
 * Provides the packages that a source imports, and builds its artifact.
 */
import { type Artifact, fail, type FunctionWarning, type Result, succeed } from '@stormglass/core';
import type { BuildPlan } from '../host/analyze-function.ts';
import { BuildProcesses } from './build-process.ts';
import { importsOfPackage } from '../build/build-task.ts';
import { LoadCheck } from './load-check.ts';
import {
  type InstalledPackage,
  type PackageSettings,
  PackageStore,
  type WantedPackage,
} from '../packages/package-store.ts';
import type { NodeInJail, RunProgram } from '../packages/programs.ts';

export interface Built {
  readonly artifact: Artifact;
  /** About its packages. */
  readonly warnings: readonly FunctionWarning[];
  /** Absent if the source imports no package. */
  readonly packages: Readonly<Record<string, string>> | undefined;
}

export class FunctionBuilder {
  readonly loadCheck: LoadCheck;
  readonly #store: PackageStore;
  readonly #processes: BuildProcesses;

  constructor(settings: PackageSettings, runProgram: RunProgram, node: NodeInJail) {
    this.#store = new PackageStore(settings, runProgram);
    this.#processes = new BuildProcesses(node);
    this.loadCheck = new LoadCheck(node);
  }

  /** A failure has the place of the import that it is about. */
  async build(
    plan: BuildPlan,
    wanted: readonly WantedPackage[],
    mayInstall: boolean,
  ): Promise<Result<Built>> {
    const provided = await Promise.all(wanted.map((one) => this.#store.provide(one, mayInstall)));
    const packages: InstalledPackage[] = [];
    for (const [index, result] of provided.entries()) {
      if (result.ok) {
        packages.push(result.value);
        continue;
      }
      const { type } = result.failure;
      const imports = importsOfPackage(plan, wanted[index]?.name);
      const needed = imports.find(({ reached }) => reached !== 'tried');
      if (needed === undefined && type === 'package-not-found') continue;
      const { specifier, place } = needed ?? imports[0] ?? {};
      return fail({
        ...result.failure,
        ...(type === 'unsupported-module' && { module: specifier }),
        ...place,
      });
    }
    const built = await this.#processes.build({ plan, packages });
    if (!built.ok) return built;
    const versions = packages.map(({ name, version }) => [name, version]);
    const { warnings = [], ...artifact } = built.value;
    return succeed({
      artifact,
      warnings,
      packages: versions.length > 0 ? Object.fromEntries(versions) : undefined,
    });
  }
}
