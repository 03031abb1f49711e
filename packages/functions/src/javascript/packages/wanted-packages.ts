/**
 * Decides what each package that a function imports is asked for by: a lock, a range, or its present version.
 */
import type { Project } from '@stormglass/contract';
import { fail, type Result, succeed } from '@stormglass/core';
import type { BuildPlan } from '../host/analyze-function.ts';
import { parseId, reachedFrom } from './lock.ts';
import { allows, isTag } from './package-ranges.ts';
import type { WantedPackage } from './package-store.ts';

type Table = Readonly<Record<string, string>> | undefined;

interface Sources {
  readonly ranges: Table;
  /** The versions that the function has now. */
  readonly pins: Table;
  readonly project: Project | undefined;
  /** A range that excludes its locked version is a mistake of the folder. Otherwise the range wins. */
  readonly isDeploy: boolean;
}

export interface Wanted {
  readonly packages: readonly WantedPackage[];
  /** The part of the project that the function uses. */
  readonly project: Project | undefined;
}

const mapOf = (table: Table) => new Map(Object.entries(table ?? {}));

export function wantedBy(plan: BuildPlan, sources: Sources): Result<Wanted> {
  const [ranges, pins] = [mapOf(sources.ranges), mapOf(sources.pins)];
  const ids = mapOf(sources.project?.packages);
  const lock = sources.project?.lock ?? {};
  const targets = plan.modules.flatMap(({ imports }) => imports.map(({ target }) => target));
  const names = new Set(
    targets.flatMap((target) => (target.kind === 'package' ? [target.name] : [])),
  );
  for (const target of targets)
    if (target.kind === 'package' && target.range !== undefined && !ranges.has(target.name))
      ranges.set(target.name, target.range);
  const packages: WantedPackage[] = [];
  for (const name of [...names].toSorted()) {
    const [range, id] = [ranges.get(name), ids.get(name)];
    const { version } = parseId(id ?? '');
    const isLocked = id !== undefined && (allows(range, version) || isTag(range ?? ''));
    if (id !== undefined && !isLocked && sources.isDeploy) {
      const detail = `The folder has ${name} ${version}, which does not fit ${range}. Install its packages again.`;
      return fail({ type: 'package-not-found', detail, package: name });
    }
    const locked = isLocked ? { id, lock: reachedFrom([id], lock) } : undefined;
    packages.push({ name, range, pinned: pins.get(name), locked });
  }
  const used = packages.flatMap(({ name, locked }) => (locked ? [[name, locked.id] as const] : []));
  if (used.length === 0) return succeed({ packages, project: plan.project });
  const reached = reachedFrom(new Map(used).values(), lock);
  const project = { ...plan.project, packages: Object.fromEntries(used), lock: reached };
  return succeed({ packages, project });
}
