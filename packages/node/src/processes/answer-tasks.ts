/**
 * The inside of a thread of a `ThreadPool`: its module calls `answerTasks` once.
 */
import { parentPort, type Transferable } from 'node:worker_threads';

/**
 * @param answer ends the thread when it throws
 * @param transferOf parts of an answer that are handed over instead of copied
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- nothing from a port has a type
export function answerTasks<Task, Answer>(
  answer: (task: Task) => Answer,
  transferOf: (answer: Answer) => readonly Transferable[] = () => [],
): void {
  parentPort?.on('message', (task: Task) => {
    const answered = answer(task);
    parentPort?.postMessage(answered, transferOf(answered));
  });
  parentPort?.postMessage('ready');
}
