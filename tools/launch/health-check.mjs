// The health check of the container image, which has no curl: exits with 0 if the server answers.
//
// It asks `/healthz` and not `/readyz`, since a machine that waits for its engine needs no restart.
const port = process.env['PORT']?.trim() || '4600';
try {
  const { ok, status } = await fetch(`http://127.0.0.1:${port}/healthz`, {
    signal: AbortSignal.timeout(4_000),
  });
  if (!ok) throw new Error(`status ${status}`);
} catch (error) {
  console.error(`No healthy server on port ${port}: ${String(error)}`);
  process.exitCode = 1;
}
