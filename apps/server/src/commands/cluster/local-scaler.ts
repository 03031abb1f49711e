/**
 * The autoscaler of `cluster local --min --max`: it keeps as many machines running as the cluster wants.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { type ScalingSettingsBody, scalingStatus } from '@stormglass/contract';
import type { LocalMachine } from './local-machine.ts';

const ASK_EVERY_MS = 1_000;
const ANSWER_MS_MAX = 5_000;

export interface LocalScalerOptions {
  /** One for each machine that may run. The first ones are wanted first. */
  readonly places: readonly Pick<LocalMachine, 'isWanted' | 'want'>[];
  readonly limits: ScalingSettingsBody;
  /** The address of the API, in front of the machines. */
  readonly url: string;
  readonly token: string | undefined;
  readonly stopping: AbortSignal;
  readonly print: (line: string) => void;
}

/** `undefined` while no controller answers. */
async function ask({ url, token, stopping }: LocalScalerOptions, settings?: ScalingSettingsBody) {
  try {
    const answer = await fetch(`${url}/api/v1/cluster/scaling`, {
      headers: {
        ...(token !== undefined && { authorization: `Bearer ${token}` }),
        ...(settings && { 'content-type': 'application/json' }),
      },
      ...(settings && { method: 'PUT', body: JSON.stringify(settings) }),
      signal: AbortSignal.any([stopping, AbortSignal.timeout(ANSWER_MS_MAX)]),
    });
    return scalingStatus.parse(await answer.json());
  } catch {
    return undefined;
  }
}

/** Gives the cluster its limits once, so the studio may change them later. Resolves when it stops. */
export async function followWanted(options: LocalScalerOptions): Promise<void> {
  const { places, limits, stopping, print } = options;
  let hasLimits = false;
  while (!stopping.aborted) {
    const status = await ask(options, hasLimits ? undefined : limits);
    hasLimits ||= status !== undefined;
    if (
      status !== undefined &&
      status.wanted !== places.filter(({ isWanted }) => isWanted).length
    ) {
      const { wanted, why } = status;
      print(`The cluster wants ${wanted === 1 ? '1 machine' : `${wanted} machines`}. ${why}`);
      for (const [index, place] of places.entries()) place.want(index < wanted);
    }
    await delay(ASK_EVERY_MS, undefined, { signal: stopping }).catch(() => undefined);
  }
}
