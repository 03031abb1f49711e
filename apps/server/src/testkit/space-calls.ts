/**
 * Defines and runs functions through the gateway of a space, without HTTP.
 */
import { type Failure, type Result, valueOf } from '@stormglass/core';
import { analyzeFunction } from '@stormglass/functions/source';
import type { InvocationRequest, SpaceGateway } from '@stormglass/runtime';

export async function define(space: SpaceGateway, name: string, code: string, id?: string) {
  const source = `let calls = 0; export default async (cloud, x = 0) => { ${code} }`;
  const analysed = analyzeFunction({
    name,
    version: 0,
    source,
    language: 'javascript',
    timeoutMs: 9_000,
    memoryMb: 64,
  });
  if (!analysed.ok) throw new Error(analysed.failure.detail);
  return space.register({ type: 'put-function', definition: { ...analysed.value, id } });
}

let requests = 0;

export function requestOf(name: string, more: Partial<InvocationRequest> = {}): InvocationRequest {
  requests += 1;
  const target = { function: name };
  return {
    invocation: `i${requests}`,
    target,
    arguments: new Map(),
    trace: true,
    consistency: 'causal',
    ...more,
  };
}

export async function run(space: SpaceGateway, code: string, more?: Partial<InvocationRequest>) {
  await define(space, 'f', code);
  const answer = await space.invoke(requestOf('f', more));
  return { ...answer, result: JSON.parse(answer.results.get('f') ?? 'null') };
}

export const refTo = (ref: string) => ({ arguments: new Map([['f', new Map([['x', { ref }]])]]) });
export const failureOf = (result: Result<unknown>): Failure | undefined =>
  result.ok ? undefined : result.failure;

export async function readContents(space: SpaceGateway) {
  const { entries } = await space.scan({ prefix: '', limit: 2_000 });
  return Object.fromEntries(entries.map(([key, capsule]) => [key, valueOf(capsule)]));
}
