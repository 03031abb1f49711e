/** Whether a DAG's endpoints keep its puts under an error response, and the edit that makes them. Pure. */
import type { TriggerDetail } from '@stormglass/contract';
import { settingOf } from '@stormglass/core';
import type { SetTrigger } from '../../base/document/commands/set-trigger.ts';
import { bodyOf, formOf } from './trigger-form.ts';
import type { DrawnTrigger } from './use-drawn-triggers.ts';

export interface Rollbacks {
  readonly rollbackOn4xx: boolean;
  readonly rollbackOn5xx: boolean;
}

/** As a new endpoint has them. */
export const ROLLS_BACK: Rollbacks = { rollbackOn4xx: true, rollbackOn5xx: true };

const settingFor = (status: number) => (status < 500 ? 'rollbackOn4xx' : 'rollbackOn5xx');

export const dropsPuts = (rollbacks: Rollbacks, status: number): boolean =>
  status >= 400 && rollbacks[settingFor(status)];

const endpointsAmong = (drawn: readonly DrawnTrigger[]) =>
  drawn.filter(({ state, trigger }) => state !== 'deleted' && trigger.http !== undefined);

const rollsBack = ({ http, edition }: TriggerDetail, setting: keyof Rollbacks): boolean =>
  settingOf({ ...http, edition }, setting) === true;

export function rollbacksOf(drawn: readonly DrawnTrigger[]): Rollbacks {
  const endpoints = endpointsAmong(drawn);
  const isOn = (setting: keyof Rollbacks) =>
    endpoints.length === 0 || endpoints.some(({ trigger }) => rollsBack(trigger, setting));
  return { rollbackOn4xx: isOn('rollbackOn4xx'), rollbackOn5xx: isOn('rollbackOn5xx') };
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
