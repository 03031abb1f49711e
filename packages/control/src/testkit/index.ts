export { ManualClock, untilIdle } from './manual-clock.ts';
export { makeTestService } from './test-service.ts';
