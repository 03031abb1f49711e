/**
 * The thread side of a `ThreadPool`. The thread's module calls `answerTasks` once.
 */
import { parentPort, type Transferable } from 'node:worker_threads';

/**
 * @param answer handles one task; an exception ends the thread
 * @param transferOf the parts of a result to transfer instead of copying
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- nothing from a port has a type
export function answerTasks<Task, Output>(
  answer: (task: Task) => Output,
  transferOf: (answer: Output) => readonly Transferable[] = () => [],
): void {
  parentPort?.on('message', (task: Task) => {
    const answered = answer(task);
    parentPort?.postMessage(answered, transferOf(answered));
  });
  parentPort?.postMessage('ready');
}
