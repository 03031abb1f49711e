import { test } from '@playwright/test';
import { OF_ONE_MACHINE, passOnCluster } from '../cluster/contract-on-cluster.ts';

test('the quick contract tests that the long suite runs on one server only pass through the port of cluster local', () =>
  passOnCluster(OF_ONE_MACHINE));
