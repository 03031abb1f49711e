/** The stories' `expect`, also for the scripts that drive the studio outside the test runner. */
import { expect as hasty } from '@playwright/test';

export const EXPECT_MS = 20_000;

export const expect = hasty.configure({ timeout: EXPECT_MS });
