import type { FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import { RoleStage } from '../../testkit/role-stage.ts';
import { FunctionHistory } from './function-history.ts';
import { makePlan, type Plan, type Target } from '../registry/plan.ts';
import { Registry } from '../registry/registry.ts';

const functionOf = (name: string): FunctionDefinition => ({
  ...{ name, version: 1, source: '', language: 'javascript', javascript: '' },
  ...{
    parameters: name === 'last' ? [{ name: 'x', required: true }] : [],
    timeoutMs: 1_000,
    memoryMb: 16,
  },
});

test('[POOL5] a DAG is untried until a call of each of its functions has succeeded, in any DAG', () => {
  const registry = new Registry();
  for (const name of ['first', 'last']) registry.putFunction(functionOf(name));
  const nodes = ['first', 'last'].map((name) => ({ id: name, function: name }));
  const edges = [{ from: 'first', to: 'last', parameter: 'x' }];
  registry.putDag({ name: 'both', version: 1, nodes, edges });
  const planOf = (target: Target): Plan => {
    // A plan is made again after every registration.
    const plan = makePlan(target, registry);
    if (!plan.ok) throw new Error(plan.failure.detail);
    return plan.value;
  };
  const callOf = (target: Target) => ({ plan: planOf(target), request: { arguments: new Map() } });
  const history = new FunctionHistory(new RoleStage().ports.clock);
  const areUntried = (): boolean[] =>
    [{ function: 'first' }, { function: 'last' }, { dag: 'both' }].map((target) =>
      history.isUntried(planOf(target)),
    );
  expect(areUntried()).toEqual([true, true, true]);
  history.noteDone(callOf({ function: 'first' }), 1_000_000);
  expect(areUntried()).toEqual([false, true, true]);
  history.noteDone(callOf({ dag: 'both' }), 1_000);
  expect(areUntried()).toEqual([false, false, false]);
});
