/** The messages between the page and the worker that plays and grades. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Grade, PlayedStory, SearchProgress, Task } from '@stormglass/lessons';

export type EngineRequest =
  | { readonly type: 'play'; readonly lines: readonly string[]; readonly level: ConsistencyLevel }
  | {
      readonly type: 'grade';
      readonly task: Task;
      readonly solution: string;
      readonly interleavingsMax: number | undefined;
    };

export type EngineReply<Result = PlayedStory | Grade> =
  | { readonly type: 'progress'; readonly progress: SearchProgress }
  | { readonly type: 'result'; readonly result: Result }
  | { readonly type: 'failure'; readonly reason: string };
