// The rules on imports that carry a promise. The packages' manifests say which package may use which.
import { posix } from 'node:path';
import { manifest } from '../launch/package/package-files.mjs';
import type { Imports } from './import-circles.ts';
import { isTest } from './repository.ts';

interface Rule {
  /** The promise, which a refusal quotes. */
  readonly says: string;
  /** The files that are held to it. */
  readonly of: RegExp;
  /** Whether it also holds for the files that those import, at any depth. */
  readonly isDeep?: true;
  /** `target` is a path from the root if the import is relative, and else its specifier. */
  readonly refuses: (target: string, path: string) => boolean;
}

const PURE_PACKAGES =
  'core|migrations|contract|client|runtime|control|checker|simulator|lab|lessons';
const PURE = new RegExp(`^packages/(?:${PURE_PACKAGES})/src/(?!commands)`, 'u');
const ROLE = /^packages\/runtime\/src\/(storage|cache|executor|scheduler|gateway|membership)\//u;
/** The stored format is no part of the storage role. */
const RECORDS = /^packages\/runtime\/src\/storage\/records\//u;
const MESSAGES = /^packages\/runtime\/src\/protocol\//u;
/** The schemas that records share with messages. */
const SHARED_SCHEMAS = /^packages\/runtime\/src\/schemas\//u;
const HEAVY =
  /^(?:react-aria|@xyflow\/|@codemirror\/|@tanstack\/|zod|markdown-it|yaml|@stormglass\/lessons\/read)/u;

const LIBRARIES = new Set(Object.keys(manifest.dependencies));

const isOwnScript = (target: string): boolean => /^(?:apps|packages|tools)\/.*\.mjs$/u.test(target);
const roleOf = (path: string): string | undefined => ROLE.exec(path)?.[1];

const rules: readonly Rule[] = [
  {
    says: 'pure packages use no Node, so that they run in a page',
    of: PURE,
    refuses: (target) => /^(?:node:|@stormglass\/node)/u.test(target),
  },
  {
    says: 'no role imports another',
    of: ROLE,
    refuses: (target, path) =>
      ROLE.test(target) && !RECORDS.test(target) && roleOf(target) !== roleOf(path),
  },
  {
    says: 'the checker imports no product code, so that it shares no mistake with it',
    of: /^packages\/checker\/src\/(?!commands\/)/u,
    refuses: (target) => !target.startsWith('packages/checker/'),
  },
  {
    says: "migrations import only core, so that a change of today's schemas cannot change how old data is read",
    of: /^packages\/migrations\/src\//u,
    refuses: (target) =>
      target !== '@stormglass/core' && !target.startsWith('packages/migrations/'),
  },
  {
    says: 'stored records import no message or public schema, whose changes must not reach the disk',
    of: new RegExp(`${RECORDS.source}|${SHARED_SCHEMAS.source}`, 'u'),
    refuses: (target) => MESSAGES.test(target) || target.startsWith('@stormglass/contract'),
  },
  {
    says: 'launchers import only Node, since they run before anything is installed',
    // The kit's bundler runs after the installation.
    of: /^tools\/(?:launch|test)\/(?!kit\/bundle-kit-main).*\.mjs$/u,
    isDeep: true,
    refuses: (target) => !target.startsWith('node:') && !isOwnScript(target),
  },
  {
    says: "the command line imports only Node and the package's dependencies, since it runs without a build",
    of: /^apps\/cli\/src\/.*\.mjs$/u,
    refuses: (target) =>
      !target.startsWith('node:') && !isOwnScript(target) && !LIBRARIES.has(target),
  },
  {
    says: 'the light pages import no heavy library, since a whole class loads them at the same time',
    of: /^apps\/studio\/src\/teach\/(?:learn|join)\/[\w-]+-main\.tsx$/u,
    isDeep: true,
    refuses: (target) => HEAVY.test(target),
  },
];

const targetOf = (path: string, specifier: string): string =>
  specifier.startsWith('.')
    ? posix.join(posix.dirname(path), specifier).replace(/\?.*$/u, '')
    : specifier;

/**
 * One sentence for each import that a rule refuses.
 * @param loaded the imports without those of types alone, which are all that a page loads
 */
export function importProblems(imports: Imports, loaded: Imports = imports): string[] {
  return rules.flatMap(({ says, of, isDeep, refuses }) => {
    const problems: string[] = [];
    const held = new Set(imports.keys().filter((path) => of.test(path) && !isTest(path)));
    for (const path of held) {
      for (const specifier of (isDeep ? loaded : imports).get(path) ?? []) {
        const target = targetOf(path, specifier);
        if (refuses(target, path)) problems.push(`${path} imports '${specifier}', but ${says}`);
        else if (isDeep && loaded.has(target)) held.add(target);
      }
    }
    return problems;
  });
}
