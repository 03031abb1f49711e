/**
 * The closed frame's only script: it starts and ends workers for its parent. User code never runs in the
 * frame itself, because a document can navigate and open peer connections, which its policy cannot forbid.
 */
const source: string = JSON.parse(document.getElementById('worker')?.textContent ?? '""');
const workerUrl = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));

addEventListener('message', ({ source: sender, ports: [data, control] }) => {
  // A page that embeds this file without `sandbox` must not get to run code in the origin that serves it.
  if (origin !== 'null' || sender !== parent || data === undefined || control === undefined) return;
  const worker = new Worker(workerUrl);
  worker.postMessage('connect', [data]);
  control.addEventListener('message', () => {
    worker.terminate();
    control.close();
  });
  control.start();
  control.postMessage('started');
});
