// No station has seen all readings. This function has, and says how close the gossip came.
export default function compareEstimates(hill, harbour, town) {
  const stations = [hill, harbour, town];
  const mean = stations.reduce((sum, [reading]) => sum + reading, 0) / stations.length;
  const error = Math.max(...stations.map((estimates) => Math.abs(estimates.at(-1) - mean)));
  const rounds = hill.map((_, round) => [
    round === 0 ? 'reading' : `round ${round}`,
    stations.map((estimates) => estimates[round].toFixed(1)).join('  '),
  ]);
  return {
    verdict: `Every station is within ${Number(error.toPrecision(2))} of the mean, ${Number(mean.toPrecision(4))}.`,
    ...Object.fromEntries(rounds),
  };
}
