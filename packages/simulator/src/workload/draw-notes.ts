/**
 * Draws the clients that start and signal runs, and that change the keys of key triggers.
 */
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { TOUCH_TTL_MS, type TouchStep, type WatchStep } from '../schedule/note-steps.ts';
import type { ClientStep } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';

type Client = readonly ClientStep[];

export const mayFlush = (level: ConsistencyLevel): boolean => !levelTraits[level].validatesAll;

/** @param bursts the steps that wait until the client is to act */
export const drawStarts = (
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] => [
  bursts.flatMap((wait, burst) => [
    wait,
    ...[0, 1].map((index): ClientStep => ({
      do: 'start',
      name: `starter${burst}-${index}`,
      level,
      runs: drawInteger(random, { min: 1, max: 3 }),
      isAsync: drawChance(random, 0.5),
      fails: drawChance(random, 0.25),
      flushes: drawChance(random, 0.25) && mayFlush(level),
      afterMs: drawChance(random, 0.25) ? drawOne(random, [50, 3_000]) : undefined,
    })),
  ]),
];

export const drawSignals = (
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] => [
  bursts.flatMap((wait, burst) => [
    wait,
    {
      do: 'signal',
      name: `signaller${burst}`,
      level,
      how: drawOne(random, ['resume', 'resume', 'cancel'] as const),
      startsBeforeMs: drawOne(random, [undefined, 0, 100]),
      isAsync: drawChance(random, 0.5),
      fails: drawChance(random, 0.25),
      flushes: drawChance(random, 0.25) && mayFlush(level),
    },
  ]),
];

/** More notes than a storage node hands out at a time. */
export const manyStarts = (level: ConsistencyLevel): ClientStep => ({
  ...{ do: 'start', name: 'many', level },
  ...{ runs: 210, isAsync: true, fails: false },
});

type Way = Pick<TouchStep, 'by' | 'how' | 'isSpread' | 'level'>;

/** @param hows those that the key allows beside a plain write */
function drawWay(random: Random, level: ConsistencyLevel, hows: readonly Way['how'][]): Way {
  const how = drawOne(
    random,
    hows.filter((candidate) => candidate !== 'flush' || mayFlush(level)),
  );
  if (how === 'idempotent' || how === 'replicas') return { how };
  const needsFunction = how !== undefined && how !== 'expiry';
  if (!needsFunction && drawChance(random, 0.35)) return { how };
  const by = drawOne(random, ['call', 'accepted run'] as const);
  return { how, by, level, isSpread: drawChance(random, 0.6) };
}

/** Most changes have a key of their own, where no later change hides a lost note. */
function drawTouches(random: Random, level: ConsistencyLevel, burst: number): readonly TouchStep[] {
  const touch = (key: string, version: number | null, way: Way): TouchStep => ({
    do: 'touch',
    name: `watch/${key}`,
    version,
    ...way,
  });
  const way = (...hows: readonly Way['how'][]): Way => drawWay(random, level, hows);
  const drawAt = (version: number): readonly TouchStep[] => {
    const own = `once${version}`;
    const hot = (value: number | null) =>
      touch('hot', value, way(undefined, undefined, 'idempotent'));
    const kinds = [
      () => [hot(version), hot(drawChance(random, 0.3) ? null : version + 1)],
      // The second change comes during the run of the first.
      () => [touch(own, version, {}), touch(own, version + 1, way(undefined))],
      () => [touch(own, version, way(undefined, undefined, 'idempotent', 'update', 'flush'))],
      () => [touch(own, version, way(undefined, 'merge', 'expiry'))],
      () => [touch('sum', 0, way('replicas')), touch('sum', version, way('merge'))],
      () => [
        touch(
          own,
          drawOne(random, [version, -1]),
          drawOne(random, [{}, { by: 'import' } as const]),
        ),
      ],
    ];
    return drawOne(random, kinds)();
  };
  // The put has long had its run when the delete comes.
  const gone = burst === 1 ? [] : [touch('gone', burst === 0 ? 2 : null, way(undefined))];
  return [...gone, ...drawAt(10 * burst + 1), ...drawAt(10 * burst + 5)];
}

export function drawWatches(
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] {
  const watchOf = (name: string, more: Partial<WatchStep>): WatchStep => ({
    ...{ do: 'watch', name, level, workMs: 1 },
    ...more,
  });
  // The longest outlasts a change of controller.
  const workMs = drawOne(random, [1, 20, 300, 300, 6_000]);
  const watch = watchOf('watch', {
    workMs,
    manner: drawChance(random, 0.15) ? 'suspends' : undefined,
  });
  const manner = drawOne(random, [undefined, 'off'] as const);
  const second = drawChance(random, 0.35)
    ? [watchOf('second', { beside: watch.name, manner })]
    : [];
  const touches = bursts.flatMap((wait, burst) => [wait, ...drawTouches(random, level, burst)]);
  const pairs = bursts.flatMap((wait, burst) => [
    wait,
    ...[1, 2].flatMap((version) =>
      ['a', 'b'].map((key): TouchStep => ({ do: 'touch', name: `pairs/${key}${burst}`, version })),
    ),
  ]);
  // Some of these changes are on their way to the disk when the note of an earlier one is removed.
  const stream = Array.from({ length: 12 }, (_, index): Client => [
    { do: 'touch', name: 'stream/key', version: index + 1 },
    {
      do: 'wait',
      durationMs: drawInteger(random, { min: 0, max: drawOne(random, [10, 120, 120]) }),
    },
  ]).flat();
  // When a trigger is switched off, the storage nodes are told again what to watch.
  const brief = [
    watchOf('brief', {}),
    drawOne(random, bursts),
    watchOf('brief', { manner: 'off' }),
  ];
  const echo: Client = [
    watchOf('echo', { manner: 'echoes' }),
    drawOne(random, bursts),
    { do: 'touch', name: 'echo/key', version: 0 },
  ];
  return [
    [watch, ...second, ...touches],
    ...(drawChance(random, 0.3) ? [[watchOf('pairs', { workMs: 60 }), ...pairs]] : []),
    ...(drawChance(random, 0.3)
      ? [[watchOf('stream', {}), drawOne(random, bursts), ...stream]]
      : []),
    ...(drawChance(random, 0.25) ? [brief] : []),
    ...(drawChance(random, 0.18) ? [echo] : []),
  ];
}

/** A trigger with `on`. A key is often written again about when its value expires. */
export function drawEachChange(
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] {
  const workMs = drawOne(random, [1, 20, 300, 6_000]);
  const touches = bursts.flatMap((wait, burst): Client => [
    wait,
    ...[1, 2, 3].flatMap((index): Client => {
      const name = `each/${drawOne(random, ['cart', 'cart', `once${burst}-${index}`])}`;
      const isDelete = name === 'each/cart' && drawChance(random, 0.25);
      const way = drawWay(
        random,
        level,
        isDelete ? [undefined] : [undefined, 'expiry', 'expiry', 'update'],
      );
      const nearExpiry = { min: TOUCH_TTL_MS - 30, max: TOUCH_TTL_MS + 60 };
      const durationMs = way.how === 'expiry' ? drawInteger(random, nearExpiry) : 0;
      return [
        { do: 'touch', name, version: isDelete ? null : 10 * burst + index, ...way },
        { do: 'wait', durationMs },
      ];
    }),
  ]);
  return [[{ do: 'watch', name: 'each', level, workMs, manner: 'each' }, ...touches]];
}
