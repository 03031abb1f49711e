/** Saves a bundle as a file. Each function resolves to the reason if it could not. */
import { type ApiResult, getBundle, getDagBundle } from '@stormglass/client';
import type { Bundle } from '@stormglass/contract';
import type { Backend } from '../../base/backend/backend.ts';
import { saveFile } from '../../base/ui/save-file.ts';

function save(name: string, response: ApiResult<Bundle>): string | undefined {
  if (!response.ok) return response.problem.detail;
  // Indented values could outgrow what an import takes.
  const indent = response.value.data === undefined ? 2 : 0;
  const text = `${JSON.stringify(response.value, undefined, indent)}\n`;
  saveFile(`${name}.bundle.json`, text, 'application/json');
  return undefined;
}

export const downloadDag = async (backend: Backend, dag: string) =>
  save(dag, await getDagBundle(backend, dag));

export const downloadSpace = async (backend: Backend, data: boolean) =>
  save(backend.auth.getState().space?.space ?? 'stormglass', await getBundle(backend, { data }));
