/** Reads one series of a server's `/metrics`, named with its labels. One that is not there yet is 0. */
export async function readMetric(url: string, series: string): Promise<number> {
  const response = await fetch(`${url}/metrics`);
  if (!response.ok) throw new Error(`GET /metrics answered ${response.status}`);
  const line = (await response.text()).split('\n').find((one) => one.startsWith(`${series} `));
  return Number(line?.slice(series.length) ?? 0);
}
