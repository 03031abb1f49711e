/**
 * Every defect that the simulation has to find.
 */
import type { Defect } from './defect.ts';
import { deployDefects } from './deploy-defects.ts';
import { earlyReadDefects } from './early-read-defects.ts';
import { exitDefects } from './exit-defects.ts';
import { flowDefects } from './flow-defects.ts';
import { judgeDefects } from './judge-defects.ts';
import { limitDefects } from './limit-defects.ts';
import { livenessDefects } from './liveness-defects.ts';
import { machineDefects } from './machine-defects.ts';
import { oneBatchDefects } from './one-batch-defects.ts';
import { paymentDefects } from './payment-defects.ts';
import { putDefects } from './put-defects.ts';
import { queryDefects } from './query-defects.ts';
import { readDefects } from './read-defects.ts';
import { replicaDefects } from './replica-defects.ts';
import { requestDefects } from './request-defects.ts';
import { runDefects } from './run-defects.ts';
import { serviceDefects } from './service-defects.ts';
import { sessionDefects } from './session-defects.ts';
import { startDefects } from './start-defects.ts';
import { storeDefects } from './store-defects.ts';
import { takeOverDefects } from './take-over-defects.ts';
import { validationDefects } from './validation-defects.ts';
import { valueDefects } from './value-defects.ts';
import { watchDefects } from './watch-defects.ts';

export const allDefects: readonly Defect[] = [
  ...readDefects,
  ...sessionDefects,
  ...storeDefects,
  ...startDefects,
  ...takeOverDefects,
  ...valueDefects,
  ...putDefects,
  ...machineDefects,
  ...serviceDefects,
  ...runDefects,
  ...livenessDefects,
  ...replicaDefects,
  ...requestDefects,
  ...watchDefects,
  ...flowDefects,
  ...validationDefects,
  ...earlyReadDefects,
  ...queryDefects,
  ...oneBatchDefects,
  ...paymentDefects,
  ...exitDefects,
  ...judgeDefects,
  ...limitDefects,
  ...deployDefects,
];
