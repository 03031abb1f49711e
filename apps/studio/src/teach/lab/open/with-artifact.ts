/** The Lab cannot build, so a function that imports takes along the artifact of its version. */
import { type Client, getFunctionArtifact } from '@stormglass/client';
import type { FunctionArtifact, FunctionDetail } from '@stormglass/contract';
import { unwrapResponse } from './sources.ts';

export type RunnableFunction = FunctionDetail & { readonly artifact?: FunctionArtifact };

/** @param nameNow the function's name today, if it has been renamed */
export async function withArtifact(
  client: Client,
  detail: FunctionDetail,
  nameNow = detail.name,
): Promise<RunnableFunction> {
  if (detail.artifactBytes === undefined) return detail;
  const { version } = detail;
  if (version === 0)
    throw new Error(`This run had a draft of ${nameNow} with imports, which the Lab cannot build.`);
  return {
    ...detail,
    artifact: await unwrapResponse(getFunctionArtifact(client, nameNow, { version })),
  };
}
