// Push-sum: in each round, a member keeps half of its sum and of its weight, and sends the other
// halves to a random peer. The totals never change, so every sum / weight approaches the mean.
// Returns this member's estimate before the first round and after each.
export default async function pushSum(value, plan, cloud) {
  if (typeof value !== 'number') throw new Error('value must be a number.');
  const addresses = await meet(plan.members, cloud);
  const me = addresses.indexOf(cloud.id);
  const random = seeded(plan.seed);
  const inbox = Array.from({ length: plan.rounds }, () => []);
  const estimates = [value];
  let [sum, weight] = [value, 1];

  for (const [round, shares] of inbox.entries()) {
    // All members draw the same peers, so each knows how many messages end its round.
    const peers = addresses.map((_, from) => (from + 1 + random(plan.members - 1)) % plan.members);
    sum /= 2;
    weight /= 2;
    await cloud.send(addresses[peers[me]], { round, sum, weight });

    while (shares.length < peers.filter((peer) => peer === me).length) {
      const { message } = await cloud.recv();
      inbox[message.round].push(message); // its sender may be rounds ahead
    }
    for (const share of shares) {
      sum += share.sum;
      weight += share.weight;
    }
    estimates.push(sum / weight);
  }
  return estimates;
}

// Each member announces its address in the name of a key. A list asks the store at every level,
// whereas a repeated get at repeatable-read would never see a latecomer.
async function meet(members, cloud) {
  const { id, attempt, node } = cloud.invocation;
  const prefix = `gossip:${id}:${attempt}:`;
  await cloud.put(`${prefix}${node} ${cloud.id}`, true, { ttlMs: 60_000 });
  await cloud.flush();
  for (let waitMs = 1; ; waitMs *= 2) {
    const keys = await cloud.list(prefix);
    if (keys.length === members) return keys.map((key) => key.split(' ').at(-1));
    if (keys.length > members || waitMs > 4_096)
      throw new Error(`The plan has ${members} members, but ${keys.length} came.`);
    await cloud.sleep(waitMs);
  }
}

// Draws whole numbers below a bound, the same for the same seed (Lehmer's generator).
function seeded(seed) {
  let state = (seed % 2_147_483_646) + 1;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}
