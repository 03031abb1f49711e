import { expect, test } from 'vitest';
import { Lane, TurnQueue } from './turn-queue.ts';

/** A queue on a clock that only `work` moves. In the record, `|` is the queue's turn in a new iteration. */
function stage() {
  let nowMs = 0;
  let record = '';
  const immediates: (() => void)[] = [];
  const errors: unknown[] = [];
  const catching = (callback) => {
    try {
      callback();
    } catch (error) {
      errors.push(error);
    }
  };
  const turns = TurnQueue.of({
    performance: { now: () => nowMs },
    setImmediate: (callback) => immediates.push(callback),
    process: { nextTick: (callback) => process.nextTick(catching, callback) },
  });
  const work = (name, ms = 1) => {
    record += name;
    nowMs += ms;
  };
  function* job(name, steps, ms = 1) {
    work(name, ms);
    for (let step = 1; step < steps; step += 1) {
      yield;
      work(name, ms);
    }
    return name;
  }
  const iterate = async (count = Infinity) => {
    for (let left = count; left > 0 && immediates.length > 0; left -= 1) {
      record += '|';
      for (const callback of immediates.splice(0)) catching(callback);
      await new Promise(setImmediate);
    }
    return record;
  };
  return { turns, work, job, iterate, errors };
}

test('a thread has one queue', () => {
  expect(TurnQueue.of(globalThis)).toBe(TurnQueue.of(globalThis));
});

test('[TURN1] queued jobs share a time slice, take turns to go first, and each make a step', async () => {
  const { turns, job, iterate } = stage();
  turns.add(job('a', 7));
  turns.add(job('b', 2, 50));
  turns.add(job('c', 4));
  expect(await iterate()).toBe('|aaabc|bca|cca|aa');
});

test('[TURN1] jobs that start in one iteration share a slice, and each makes one step at least', async () => {
  const { turns, job, iterate } = stage();
  turns.start(job('a', 2));
  turns.start(job('b', 3));
  turns.start(job('c', 2));
  expect(await iterate()).toBe('aabc|bbc');
  turns.start(job('d', 3));
  expect(await iterate(0)).toBe('aabc|bbcddd');
});

test('[TURN1] a loop with await takes turns with the jobs, and its time counts', async () => {
  const { turns, work, job, iterate } = stage();
  const loop = async () => {
    for (let step = 0; step < 8; step += 1) {
      if (turns.isSliceOver()) await turns.nextTurn();
      for (let hop = 0; hop < 10; hop += 1) await Promise.resolve();
      work('L');
    }
  };
  void loop();
  await new Promise(setImmediate);
  turns.add(job('a', 4));
  expect(await iterate()).toBe('LLL|LLLa|aaaL|L');
});

test('a job that is finished gives its result or its error', async () => {
  const { turns, job, iterate, errors } = stage();
  function* failing() {
    yield* job('b', 5);
    throw new Error('b failed');
  }
  const ends = Promise.allSettled([turns.finish(job('a', 5)), turns.finish(failing())]);
  await iterate();
  expect(await ends).toMatchObject([{ value: 'a' }, { reason: { message: 'b failed' } }]);
  expect(errors).toEqual([]);
});

test('[TURN2] the actions of a lane keep their order, and none runs inside another', async () => {
  const { turns, work, iterate } = stage();
  const lane = new Lane(turns);
  lane.run(() => {
    for (const name of 'bcde') lane.run(() => work(name));
    work('a');
  });
  lane.run(() => work('f'));
  lane.add(() => work('g'));
  expect(await iterate()).toBe('abc|def|g');
  lane.add(() => work('h'));
  expect(await iterate()).toBe('abc|def|g|h');
});

test('[TURN2] a lane that is advanced does one action for each that arrives', async () => {
  const { turns, work, iterate } = stage();
  const lane = new Lane(turns);
  lane.advance(() => {
    lane.advance(() => work('b', 5));
    work('a', 5);
  });
  for (const name of 'cde') lane.advance(() => work(name, 5));
  expect(await iterate()).toBe('abcd|e');
});

test('[TURN2] an action that throws stops neither its lane nor the queue', async () => {
  const { turns, work, job, iterate, errors } = stage();
  const lane = new Lane(turns);
  const fail = () => {
    lane.run(() => work('a'));
    throw new Error('a bug');
  };
  expect(() => lane.run(fail)).toThrow('a bug');
  lane.add(fail);
  turns.add(job('b', 1));
  expect(await iterate()).toBe('|aab');
  expect(errors).toHaveLength(1);
});

test('[TURN1] queued jobs get as much time as the rest of the event loop, unless that time was one pause', async () => {
  const { turns, work, job, iterate } = stage();
  turns.add(job('a', 22));
  for (const ms of [6, 6, 6, 0, 50]) {
    work('R', ms);
    await iterate(1);
  }
  expect(await iterate()).toBe('R|aaaR|aaaaaaR|aaaaaaR|aaaR|aaa|a');
});

test('[TURN1] the time of a slice does not lengthen the next ones', async () => {
  const { turns, work, iterate } = stage();
  function* asking() {
    for (let step = 0; step < 12; step += 1) {
      turns.add([].values());
      yield work('a');
    }
  }
  turns.add(asking());
  for (let turn = 0; turn < 4; turn += 1) {
    work('R', 2);
    await iterate(1);
  }
  expect(await iterate(0)).toBe('R|aaaR|aaaR|aaaR|aaa');
});
