/** The examples of the Lab's start page. Each is loaded when it is chosen. */
import { type Experiment, experiment } from '@stormglass/contract/lab';
import { type LabMode, openExperiment } from '../lab-store.ts';

export interface LabExample {
  readonly title: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly experiment: unknown }>;
  /** The most telling mode comes first. */
  readonly modes: readonly Exclude<LabMode, 'races' | 'concurrent'>[];
  /** The schedule with which Compare opens. */
  readonly compared?: readonly string[];
}

export const labExamples: readonly LabExample[] = [
  {
    title: 'Timeline',
    summary:
      'Ann posts from two devices while Ben posts too. Do Cleo and Dan see the same, and is a post lost?',
    load: () => import('virtual:lab-example/timeline'),
    modes: ['search', 'compare', 'play'],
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
    modes: ['search', 'compare', 'play'],
    compared: ['chat.ann@w1 call', 'chat.ben@w1 call', 'main.inbox@w1 call', 'main.thread@w2 call'],
  },
  {
    title: 'Likes',
    summary:
      'Three likes land on three replicas of one counter. Deliver, hold or drop their gossip: can you lose a like?',
    load: () => import('virtual:lab-example/likes'),
    modes: ['play', 'search'],
  },
  {
    title: 'Weather',
    summary:
      'Six functions rank four years of Seattle’s weather. Crash a worker halfway and watch the run recover.',
    load: () => import('virtual:lab-example/weather'),
    modes: ['play'],
  },
  {
    title: 'Composition',
    summary: 'Increment, then square: the smallest DAG there is, one step at a time.',
    load: () => import('virtual:lab-example/composition'),
    modes: ['play'],
  },
];

export function openExample(
  example: Experiment,
  mode: LabMode,
  lines: readonly string[] = [],
): void {
  openExperiment(
    { ...example, schedule: lines.join('\n'), view: { ...example.view, mode } },
    { isTrusted: true },
  );
}

export async function loadExample({ load, compared }: LabExample, mode: LabMode): Promise<void> {
  const loaded = await load();
  openExample(experiment.parse(loaded.experiment), mode, mode === 'compare' ? compared : []);
}
