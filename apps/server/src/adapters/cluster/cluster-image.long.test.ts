import {
  type ClusterView,
  emptyClusterView,
  INVOCATIONS_IN_VIEW_MAX,
  logEntry,
  reduceClusterView,
  type RuntimeEvent,
} from '@stormglass/contract';
import { expect, onTestFinished, test, vi } from 'vitest';
import { EventLog } from '@stormglass/control';
import { ClusterImage, type Image } from './cluster-image.ts';
import { eventBytesOf } from './event-bytes.ts';
import fc from 'fast-check';

const ofNode = (invocation: string) =>
  ({ invocation, attempt: 1, node: 'f', worker: 'w1', executor: 'w1/e1' }) as const;

const functionEndOf = (invocation: string): RuntimeEvent => ({
  kind: 'function.finished',
  function: 'f',
  ...ofNode(invocation),
  status: 'succeeded',
  durationUs: 5,
});

const endOf = (invocation: string): RuntimeEvent => ({
  kind: 'invocation.finished',
  invocation,
  status: 'succeeded',
  durationUs: 9,
  attempts: 1,
});

/** The events of one invocation, in order. Some invocations never end during the test. */
const life = (invocation: string, hasEnd: boolean): readonly RuntimeEvent[] => [
  {
    kind: 'invocation.started',
    invocation,
    attempt: 1,
    dag: 'd',
    dagVersion: 1,
    consistency: 'lww',
    schedule: { f: { worker: 'w1', executor: 'w1/e1' } },
  },
  { kind: 'function.started', function: 'f', ...ofNode(invocation) },
  {
    kind: 'cache.read',
    ...ofNode(invocation),
    key: 'k',
    outcome: 'hit',
    version: {},
    siblings: 0,
    rule: 'lww/local',
    because: 'w1 holds k.',
    held: [],
    bytes: 0,
    durationUs: 1,
  },
  ...(hasEnd ? [functionEndOf(invocation), endOf(invocation)] : []),
];

const run = fc.record({
  hasEnd: fc.oneof({ weight: 9, arbitrary: fc.constant(true) }, fc.constant(false)),
  /** Whether the next invocation starts before this one has ended. */
  overlaps: fc.boolean(),
});

/** The view without per-node detail. */
const outlineOf = (view: ClusterView) => ({
  ...view,
  invocations: view.invocations.map(({ nodes: _nodes, ...rest }) => rest),
});

/**
 * If a run's events left the log unread, the image has no nodes for it once it has ended, and only their
 * progress until then.
 */
function expectNodes(shown: ClusterView, expected: ClusterView, isWhole: boolean): void {
  for (const [index, { status, nodes }] of shown.invocations.entries()) {
    const all = expected.invocations[index]!.nodes;
    if (status !== 'running' && Object.keys(nodes).length === 0 && !isWhole) continue;
    if (status !== 'running' || isWhole) expect(nodes).toEqual(all);
    else expect(nodes['f']?.status).toBe(all['f']?.status);
  }
}

function imageOf(image: ClusterImage) {
  let ready: Image | undefined;
  image.request((made) => {
    ready = made;
  });
  return ready!;
}

test('an image equals the fold of all events, however few the log still has', () => {
  const runs = fc.array(run, {
    minLength: INVOCATIONS_IN_VIEW_MAX,
    maxLength: INVOCATIONS_IN_VIEW_MAX * 4,
    size: 'max',
  });
  // So few that events leave the log between them.
  const asks = fc
    .array(fc.nat(INVOCATIONS_IN_VIEW_MAX * 4), { maxLength: 2 })
    .map((places) => new Set(places));
  fc.assert(
    fc.property(runs, fc.integer({ min: 1, max: 900 }), asks, (drawn, capacity, asked) => {
      const image = new ClusterImage({ add: (job) => Array.from(job) });
      const log = new EventLog(eventBytesOf, capacity, image);
      image.follow(log);
      let expected: ClusterView = emptyClusterView;
      const append = (event: RuntimeEvent): void => {
        log.append(logEntry(log.newest, event));
        expected = reduceClusterView(expected, { seq: log.newest, at: log.newest - 1, ...event });
      };
      append({ kind: 'cluster.changed', change: 'worker-joined', id: 'w1' });
      let rest: readonly RuntimeEvent[] = [];
      drawn.forEach(({ hasEnd, overlaps }, index) => {
        const events = life(`i${index}`, hasEnd);
        const first = overlaps ? 2 : events.length;
        [...events.slice(0, first), ...rest].forEach(append);
        rest = events.slice(first);
        if (!asked.has(index)) return;
        const { view } = imageOf(image);
        expect(outlineOf(view)).toEqual(outlineOf(expected));
        expectNodes(view, expected, log.oldest === 1);
      });
      const { seq, view } = imageOf(image);
      expect(seq).toBe(log.newest);
      expect(outlineOf(view)).toEqual(outlineOf(expected));
      expectNodes(view, expected, log.oldest === 1);
    }),
    { seed: -629_253_125, numRuns: 60, endOnFailure: true },
  );
});

test('no event is parsed until an image is asked for', () => {
  const image = new ClusterImage({ add: (job) => Array.from(job) });
  const log = new EventLog(eventBytesOf, INVOCATIONS_IN_VIEW_MAX * 5, image);
  image.follow(log);
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  for (let index = 0; index < INVOCATIONS_IN_VIEW_MAX * 10; index += 1) {
    for (const event of life(`i${index}`, true)) log.append(logEntry(index, event));
  }
  expect(log.oldest).toBeGreaterThan(INVOCATIONS_IN_VIEW_MAX * 30);
  expect(parse).not.toHaveBeenCalled();
  imageOf(image);
  expect(parse).toHaveBeenCalled();
});
