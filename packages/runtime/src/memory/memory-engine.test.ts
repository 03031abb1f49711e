import { describeEngineContract } from '../testkit/describe-engine-contract.ts';
import { memoryEngine } from './memory-engine.ts';

describeEngineContract('in memory', async () => ({
  engine: memoryEngine(),
  dispose: async () => undefined,
}));
