import { test } from '@playwright/test';
import { ACROSS_MACHINES, passOnCluster } from '../cluster/contract-on-cluster.ts';

test('the quick contract tests whose requests cross machines pass through the port of cluster local', () =>
  passOnCluster(ACROSS_MACHINES));
