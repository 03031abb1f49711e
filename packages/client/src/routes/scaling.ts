/** `/api/v1/cluster/scaling`: objectives, and how many machines the cluster wants. */
import {
  getScalingHistoryRoute,
  getScalingRoute,
  putScalingRoute,
  type ScalingHistory,
  type ScalingSettingsBody,
  type ScalingStatus,
} from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

export const getScaling: Call<[], ScalingStatus> = call(getScalingRoute);

/** A setting that is left out keeps its value. */
export const putScaling: Call<[body: ScalingSettingsBody], ScalingStatus> = call(putScalingRoute);

/** Load, latency and decisions over the last hours. */
export const getScalingHistory: Call<[], ScalingHistory> = call(getScalingHistoryRoute);
