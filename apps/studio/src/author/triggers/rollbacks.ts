/** Whether a DAG's endpoints keep its puts under an error response, and the edit that makes them. Pure. */
import type { TriggerDetail } from '@stormglass/contract';
import type { SetTrigger } from '../../base/document/commands/set-trigger.ts';
import { bodyOf, formOf } from './trigger-form.ts';
import type { DrawnTrigger } from './use-drawn-triggers.ts';

export interface Rollbacks {
  readonly rollbackOn4xx: boolean;
  readonly rollbackOn5xx: boolean;
  /** An endpoint does not state `rollbackOn4xx`, so a run that would lose its puts fails. */
  readonly failsOn4xx?: boolean | undefined;
}

/** As a new endpoint has them. */
export const ROLLS_BACK: Rollbacks = { rollbackOn4xx: true, rollbackOn5xx: true };

type Setting = 'rollbackOn4xx' | 'rollbackOn5xx';

const settingFor = (status: number): Setting => (status < 500 ? 'rollbackOn4xx' : 'rollbackOn5xx');

export const dropsPuts = (rollbacks: Rollbacks, status: number): boolean =>
  status >= 400 && rollbacks[settingFor(status)];

/** Whether a run that has written fails with this status, instead of sending its response. */
export const failsAfterPuts = ({ failsOn4xx = false }: Rollbacks, status: number): boolean =>
  failsOn4xx && status >= 400 && status < 500;

const endpointsAmong = (drawn: readonly DrawnTrigger[]) =>
  drawn.filter(({ state, trigger }) => state !== 'deleted' && trigger.http !== undefined);

const rollsBack = ({ http }: TriggerDetail, setting: Setting): boolean => http?.[setting] !== false;

export function rollbacksOf(drawn: readonly DrawnTrigger[]): Rollbacks {
  const endpoints = endpointsAmong(drawn);
  const isOn = (setting: Setting) =>
    endpoints.length === 0 || endpoints.some(({ trigger }) => rollsBack(trigger, setting));
  const failsOn4xx = endpoints.some(({ trigger }) => trigger.http?.rollbackOn4xx === undefined);
  return { rollbackOn4xx: isOn('rollbackOn4xx'), rollbackOn5xx: isOn('rollbackOn5xx'), failsOn4xx };
}

export const keepPutsCommands = (drawn: readonly DrawnTrigger[], status: number): SetTrigger[] =>
  endpointsAmong(drawn)
    .filter(({ trigger }) => rollsBack(trigger, settingFor(status)))
    .map(({ trigger, published }) => ({
      type: 'set-trigger',
      name: trigger.name,
      body: bodyOf(
        { ...formOf(trigger, new Date(0)), [settingFor(status)]: false },
        trigger.enabled,
      ),
      etag: published?.etag,
    }));
