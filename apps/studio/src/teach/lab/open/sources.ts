/** The server and the simulator, as opening the Lab uses them. Failures are errors with a sentence. */
import { type ApiResult, type Client, lookUpKeys } from '@stormglass/client';
import { KEY_LOOKUPS_MAX, type KeyLookup, type KeyState } from '@stormglass/contract';
import {
  experiment,
  type Experiment,
  type ExperimentInput,
  type LabEntry,
  type PlayOptions,
  type PlayResult,
} from '@stormglass/contract/lab';
import { simulator } from '../../../base/backend/simulator/simulator.ts';

export interface Sources {
  readonly client: Client;
  readonly play: (experiment: Experiment, options?: PlayOptions) => Promise<PlayResult>;
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

export async function playOrThrow(
  played: Experiment,
  options?: PlayOptions,
  signal?: AbortSignal,
): Promise<PlayResult> {
  signal?.throwIfAborted();
  const answer = await simulator.play(played, options);
  if (!answer.ok) throw new Error(answer.failure.detail);
  return answer.value;
}

export const sourcesOf = (client: Client, signal?: AbortSignal): Sources => ({
  client,
  play: (played, options) => playOrThrow(played, options, signal),
});

export async function unwrapResponse<T>(request: Promise<ApiResult<T>>): Promise<T> {
  const response = await request;
  if (!response.ok) throw new Error(response.problem.detail);
  return response.value;
}

export function checkKeyCount(count: number): void {
  if (count > KEY_LOOKUPS_MAX)
    throw new Error(`It needs ${count} keys or more. The Lab takes at most ${KEY_LOOKUPS_MAX}.`);
}

export async function fetchStates(
  client: Client,
  keys: readonly KeyLookup[],
): Promise<readonly KeyState[]> {
  checkKeyCount(keys.length);
  return keys.length === 0 ? [] : (await unwrapResponse(lookUpKeys(client, keys))).states;
}

export function checkedExperiment(input: ExperimentInput): Experiment {
  const parsed = experiment.safeParse(input);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new Error(`The Lab cannot take its ${issue?.path.join('.')}: ${issue?.message}.`);
}

/** The siblings' own versions are left out, since the engine derives them. */
export const entryOfState = ({ siblings, ...state }: KeyState): LabEntry => ({
  key: state.key,
  kind: state.kind,
  version: state.version,
  value: state.value,
  siblings: siblings?.map(({ value, writer, timestamp }) => ({ value, writer, timestamp })),
});
