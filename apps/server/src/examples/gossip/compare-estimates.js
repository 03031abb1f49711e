// No station has seen all readings. This function has, and says how close the gossip came.
export default function compareEstimates(north, east, south, west) {
  const stations = [north, east, south, west];
  const mean = stations.reduce((sum, [reading]) => sum + reading, 0) / stations.length;
  const error = Math.max(...stations.map((estimates) => Math.abs(estimates.at(-1) - mean)));
  const rounds = north.map((_, round) => [
    round === 0 ? 'readings' : `round ${round}`,
    stations.map((estimates) => estimates[round].toFixed(1)).join('  '),
  ]);
  return {
    verdict: `Every station is within ${Number(error.toPrecision(2))} of the mean, ${mean}.`,
    ...Object.fromEntries(rounds),
  };
}
