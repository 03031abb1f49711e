/**
 * The thread side of a `ThreadPool`. The thread's module calls `answerTasks` once.
 */
import { parentPort, type Transferable } from 'node:worker_threads';

/**
 * @param answer handles one task; an exception or a rejection ends the thread
 * @param transferOf the parts of a result to transfer instead of copying
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- nothing from a port has a type
export function answerTasks<Task, Output>(
  answer: (task: Task) => Output | Promise<Output>,
  transferOf: (answer: Output) => readonly Transferable[] = () => [],
): void {
  const send = (output: Output): void => parentPort?.postMessage(output, transferOf(output));
  parentPort?.on('message', (task: Task) => {
    const answered = answer(task);
    if (answered instanceof Promise) void answered.then(send);
    else send(answered);
  });
  parentPort?.postMessage('ready');
}
