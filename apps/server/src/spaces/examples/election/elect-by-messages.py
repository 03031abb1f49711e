# The highest id leads. The candidates form a ring, and each passes on only ids above its own
# (Chang and Roberts). The one whose id comes back has won, and tells the others.
import time


def main(thisid, cloud, members=3):
    began = time.monotonic()
    neighbour = meet(cloud, int(thisid), members)

    cloud.send(neighbour, {"candidate": thisid})
    while True:
        message = cloud.recv().message
        if "leader" in message:
            if message["leader"] != thisid:
                cloud.send(neighbour, message)
            return {"leader": message["leader"], "ms": round((time.monotonic() - began) * 1000)}
        if message["candidate"] == thisid:
            cloud.send(neighbour, {"leader": thisid})
        elif message["candidate"] > thisid:
            cloud.send(neighbour, message)


# Keys serve only to learn the addresses. Returns that of the next candidate in the ring.
def meet(cloud, thisid, members):
    call = cloud.invocation
    prefix = f"election:{call.id}:{call.attempt}:ring:"
    cloud.put(f"{prefix}{call.node} {thisid} {cloud.id}", True, ttl_ms=60_000)
    cloud.flush()
    for doublings in range(13):
        ring = [key.split()[-2:] for key in cloud.list(prefix)]
        if len(ring) == members:
            ids, addresses = zip(*ring)
            if len(set(ids)) < members:
                raise ValueError(f"Each candidate needs an id of its own, but they have {', '.join(ids)}.")
            return addresses[(addresses.index(cloud.id) + 1) % members]
        cloud.sleep(2**doublings)
    raise TimeoutError(f"{members} should have come, but {len(ring)} did.")
