import { expect, test } from 'vitest';
import { comparePolicies } from './compare-policies.ts';

test('the policy holds the objective as long as the published one, for a fifth fewer machine hours', () => {
  const [ours, published, , fixed] = comparePolicies();
  expect(ours.held).toBeGreaterThanOrEqual(published.held);
  expect(ours.machineHours).toBeLessThan(0.8 * published.machineHours);
  // Or the model would not need any policy.
  expect(fixed.held).toBeLessThan(0.5);
  expect(ours.points.at(-1)).toMatchObject({ machines: ours.points[0].machines, replicas: 0 });
});
