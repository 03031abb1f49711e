/**
 * Defines `setTimeout` and related globals.
 */
import { timerGlobals } from './timers.ts';
import { provide } from './web-support.ts';

provide(timerGlobals);
