/**
 * Prediction without a platform: all stages in one process, with the weights in a variable.
 */
import { makeWeights, predict } from './functions/model.ts';
import { addJsonRoute, listen } from './serve.ts';

const weights = makeWeights();

addJsonRoute<{ resize: { image: { $bytes: string } } }>({
  path: '/api/v1/dags/predict/invocations',
  handle: ({ resize }) => predict(Buffer.from(resize.image.$bytes, 'base64'), weights),
});

await listen();
