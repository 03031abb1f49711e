/** The Lab's examples. Each is loaded when it is chosen. */
import { experiment } from '@stormglass/contract/lab';
import { openExperiment } from '../lab-store.ts';
import { deposit } from './deposit.ts';
import type { ConsistencyLevel } from '@stormglass/core';

export interface LabExample {
  readonly title: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly experiment: unknown }>;
  /** A schedule with which it opens at two levels. */
  readonly compared?: readonly string[];
  /** At two levels, the one on the right, whose read rule can be opened. By default the example's own. */
  readonly chosen?: ConsistencyLevel;
}

const examples: readonly LabExample[] = [
  {
    title: 'Deposit',
    summary: 'Two runs each add to the balance that they have read. Can you make money vanish?',
    load: () => Promise.resolve({ experiment: deposit }),
  },
  {
    title: 'Timeline',
    summary:
      'Ann posts from two devices while Ben posts too. Do Cleo and Dan see the same, and is a post lost?',
    load: () => import('virtual:lab-example/timeline'),
    compared: [
      'write posts:ben',
      'main.phone@w1 all posts:ann',
      'main.laptop@w2 all posts:ann',
      'main.laptop@w2 call',
      'main.phone@w1 call',
      'main.reply@w1 call',
      'main.dan@w2 call',
      'push posts:ben to w2',
      'main.cleo@w1 call',
      'main.compare@w2 all posts:ann',
    ],
  },
  {
    title: 'Missing question',
    summary:
      'Ann asks and Ben answers. A reader sees the answer, then looks for its question on another worker.',
    load: () => import('./missing-question.ts'),
    compared: ['chat.ann@w1 call', 'chat.ben@w1 call', 'main.inbox@w1 call', 'main.thread@w2 call'],
    chosen: 'causal',
  },
  {
    title: 'Likes',
    summary:
      'Three likes land on three replicas of one counter. Deliver, hold or drop their gossip: can you lose a like?',
    load: () => import('virtual:lab-example/likes'),
  },
  {
    title: 'Weather',
    summary:
      'Six functions rank four years of Seattle’s weather. Crash a worker halfway and watch the run recover.',
    load: () => import('virtual:lab-example/weather'),
  },
  {
    title: 'Composition',
    summary: 'Increment, then square: the smallest DAG there is, one step at a time.',
    load: () => import('virtual:lab-example/composition'),
  },
];

export const labExamples = examples.flatMap(({ compared, ...example }): LabExample[] =>
  compared === undefined
    ? [example]
    : [
        example,
        {
          ...example,
          title: `${example.title}, at two levels`,
          summary: 'An order in which they differ.',
          compared,
        },
      ],
);

/** Its name in an address, as in `#example=missing-question`. */
export const idOfExample = ({ title }: LabExample): string =>
  title.toLowerCase().replaceAll(/\W+/gu, '-');

/** @param many opens the screen of concurrent runs with this many runs */
export async function loadExample(
  { load, compared, chosen }: LabExample,
  many?: number,
): Promise<void> {
  const loaded = experiment.parse((await load()).experiment);
  const view = {
    ...loaded.view,
    mode: many ? 'concurrent' : compared ? 'compare' : 'play',
  } as const;
  openExperiment(
    {
      ...loaded,
      schedule: compared?.join('\n') ?? loaded.schedule,
      view,
      ...(compared && chosen && { level: chosen, view: { ...view, otherLevel: loaded.level } }),
    },
    { isTrusted: true, origin: { many } },
  );
}
