/**
 * The services that routes use: those of the whole server, and those of one space.
 */
import type { GuestCode } from '../../spaces/guest-code.ts';
import type { SignIns } from '../../access/sign-ins.ts';
import type { ClassHooks } from '../../class/classroom/class-hooks.ts';
import type { LectureStore } from '../../class/lessons/lecture-store.ts';
import type { LessonStore } from '../../class/lessons/lesson-store.ts';
import type { Solutions } from '../../class/lessons/solutions.ts';
import type { Metrics } from '../../adapters/metrics/metrics.ts';
import type { ServerSpaces } from '../../spaces/server-spaces.ts';
import type { SpaceServices } from '../../spaces/space-services.ts';

export interface ServerContext extends SpaceServices {
  readonly metrics: Metrics;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly spaces: ServerSpaces;
  readonly guestCode: GuestCode;
  readonly signIns: SignIns;
  readonly classHooks: ClassHooks;
  readonly lessons: LessonStore;
  readonly lectures: LectureStore;
  readonly solutions: Solutions;
  /** Calls `wake` after the delay. Returns a function that cancels the timer. */
  readonly after: (delayMs: number, wake: () => void) => () => void;
}
