/**
 * Turns the body of a function's PUT into a checked and built draft. It saves nothing.
 */
import type { FunctionBody } from '@stormglass/contract';
import {
  type Catalog,
  type DraftOptions,
  type FunctionDraft,
  type FunctionDrafter,
  haveEqualCode,
  projectOf,
  projectTextOf,
  referenceTo,
  withProject,
} from '@stormglass/control';
import {
  canonicalJson,
  fail,
  formOf,
  type FunctionDefinition,
  hasOlderAdapter,
  MAIN_SPACE,
  oneAtATime,
  type Result,
  settingsOf,
  succeed,
} from '@stormglass/core';
import type { BuildPlan } from '@stormglass/functions/source';
import type { Cluster } from '../cluster/cluster.ts';
import type { LoadBuilder } from './load-builder.ts';
import type { FunctionAnalyzer } from './function-analyzer.ts';
import { checkBlobsExist } from './missing-blob.ts';
import { checkFields, checkSize } from './function-fields.ts';

interface Dependencies {
  readonly cluster: Pick<Cluster, 'space' | 'loadPython' | 'blobs'> &
    Partial<Pick<Cluster, 'machines'>>;
  readonly catalog: Catalog;
  readonly analyzeFunction: FunctionAnalyzer;
  readonly loadBuilder: LoadBuilder;
}

const entriesOf = (table: Readonly<Record<string, string>> | undefined) =>
  new Map(Object.entries(table ?? {}));

const withNeeds = (draft: FunctionDraft, needs: readonly string[] = []): FunctionDraft =>
  needs.length === 0 ? draft : { ...draft, needs: [...new Set(needs)] };

const withWarnings = (draft: FunctionDraft, more: FunctionDraft['warnings'] = []): FunctionDraft =>
  more.length === 0 ? draft : { ...draft, warnings: [...(draft.warnings ?? []), ...more] };

/** The version that a body with this tag was read from, also of a deleted function. */
async function versionSentBack(
  { functions }: Catalog,
  name: string,
  etag: string | undefined,
): Promise<FunctionDefinition | undefined> {
  const version = Number.parseInt(etag ?? '', 10);
  // A draft is run by any machine.
  if (Number.isNaN(version) || !functions.hasArchive) return undefined;
  const deleted = etag === undefined ? undefined : await functions.deletedWith(name, etag);
  const named = functions.find(name);
  const newest = deleted ?? (named && referenceTo(named));
  return newest && functions.version({ ...newest, version });
}

async function build(
  { catalog, loadBuilder }: Dependencies,
  { draft, plan }: { readonly draft: FunctionDraft; readonly plan: BuildPlan },
  body: FunctionBody,
  { mayInstall, isDeploy = false }: DraftOptions,
): Promise<Result<FunctionDraft>> {
  const { allows, wantedBy } = await import('@stormglass/functions/packages');
  const before = catalog.functions.named(draft.name);
  const sources = {
    ranges: body.packages,
    pins: before?.language === 'python' ? undefined : before?.packages,
    project: body.project,
  };
  const wanted = wantedBy(plan, { ...sources, isDeploy });
  if (!wanted.ok) return wanted;
  const { packages, project } = wanted.value;
  // An artifact that fits needs neither the registry nor the folder of packages.
  const fits = (saved: FunctionDefinition | undefined): saved is FunctionDefinition =>
    saved?.artifact !== undefined &&
    haveEqualCode(saved, draft) &&
    projectTextOf(saved) === canonicalJson(project ?? {}) &&
    packages.every(({ name, range }) => {
      const version = entriesOf(saved.packages).get(name);
      return version === undefined ? range === undefined : allows(range, version);
    });
  const saved = fits(before) ? before : await versionSentBack(catalog, draft.name, body.etag);
  const ofPackages = saved?.warnings?.filter((warning) => warning.package !== undefined);
  const kept = fits(saved)
    ? { ...withWarnings(draft, ofPackages), packages: saved.packages, artifact: saved.artifact }
    : undefined;
  if (kept !== undefined && !hasOlderAdapter(kept)) return succeed(kept);
  const built = await (await loadBuilder()).build(plan, packages, mayInstall);
  // Without its packages, a function continues with the adapter that it has.
  if (!built.ok) return kept === undefined ? built : succeed(kept);
  const artifact = withProject(built.value.artifact, project);
  return succeed({
    ...withWarnings(draft, built.value.warnings),
    packages: built.value.packages,
    artifact,
  });
}

const NO_PYTHON = fail({ type: 'unsupported-language', detail: 'Python needs a real server.' });

async function draftInPython(
  { cluster: { loadPython, machines, blobs } }: Dependencies,
  name: string,
  body: FunctionBody,
  {
    saved,
    mayInstall,
    isDryRun,
  }: DraftOptions & { readonly saved: FunctionDefinition | undefined },
): Promise<Result<FunctionDraft>> {
  const tooLarge = checkSize(body);
  if (tooLarge !== undefined) return fail(tooLarge);
  const python = (await loadPython?.()) ?? NO_PYTHON;
  if (!python.ok) {
    const where = machines?.isAlone === false ? `${machines.self} must check the function. ` : '';
    return fail({ ...python.failure, detail: where + python.failure.detail });
  }
  const missing = await checkBlobsExist(blobs, body);
  if (!missing.ok) return missing;
  if (missing.value !== undefined && isDryRun !== true) return fail(missing.value);
  const { checkSyntax, checkImports, lock } = python.value;
  const before = saved?.language === 'python' ? saved : {};
  const { draftPython } = await import('@stormglass/functions/python-draft');
  const drafted = await draftPython(
    name,
    body,
    {
      checkSyntax,
      checkImports,
      lock: (sent) => lock(sent, before, mayInstall),
    },
    saved?.language === 'python' ? formOf(saved) : undefined,
  );
  if (!drafted.ok) return drafted;
  const detail = 'The server does not have this file yet, so a dry run cannot load the function.';
  const warnings = missing.value && [{ detail, file: missing.value.file }];
  return succeed(withWarnings(withNeeds(drafted.value, body.needs), warnings));
}

const savedFormOf = (saved: FunctionDefinition | undefined) =>
  saved && { form: formOf(saved), ports: saved.parameters.map(({ name }) => name) };

export function makeFunctionDrafter(deps: Dependencies): FunctionDrafter {
  const { cluster, analyzeFunction } = deps;
  const inTurn = oneAtATime();
  const draftOf: FunctionDrafter = async (name, sent, options) => {
    const { catalog } = deps;
    const saved =
      (await versionSentBack(catalog, name, sent.etag)) ?? catalog.functions.named(name);
    // Editors send no `project`. Without it, a name that means a file of the folder would mean a package.
    const body = { ...sent, project: sent.project ?? projectOf(saved) };
    const invalid = catalog.refusalOfLanguage(body) ?? (await checkFields(body));
    if (invalid !== undefined) return fail(invalid);
    if (body.language === 'python') return draftInPython(deps, name, body, { ...options, saved });
    const { source, language, timeoutMs, memoryMb, files, env } = body;
    const analyzed = await analyzeFunction({
      name,
      version: 0,
      source,
      language,
      timeoutMs,
      memoryMb,
      files,
      project: body.project,
      env,
      export: body.export,
      form: body.form,
      saved: saved?.language === 'python' ? undefined : savedFormOf(saved),
    });
    if (!analyzed.ok) return analyzed;
    const { definition, plan } = analyzed.value;
    const draft = withNeeds(definition, body.needs);
    const refusal = checkSize(draft);
    if (refusal !== undefined) return fail(refusal);
    if (plan === undefined) return succeed(draft);
    const buildNow = () => build(deps, { draft, plan }, body, options);
    // A limited space has one build at a time, and so leaves room for the others.
    return cluster.space === MAIN_SPACE ? buildNow() : inTurn(buildNow);
  };
  return async (name, body, options) => {
    const drafted = await draftOf(name, body, options);
    if (!drafted.ok) return fail({ ...drafted.failure, function: name });
    return succeed({
      ...settingsOf(body),
      ...drafted.value,
    });
  };
}
