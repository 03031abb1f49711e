/** A browser for the scripts that run outside the test runner. */
import { chromium, type Browser } from '@playwright/test';
import { chromiumLaunchOptions } from '../../tools/test/browsers.mjs';

export const launchChromium = (): Promise<Browser> =>
  chromium.launch(chromiumLaunchOptions(['--hide-scrollbars']));
