# The highest id leads. The candidates share nothing but keys, and look at them four times a second,
# as functions must on a platform where they cannot reach each other.
import time

POLL_MS = 250
POLLS_MAX = 32


def main(thisid, cloud, members=3):
    began = time.monotonic()
    call = cloud.invocation
    board = f"election:{call.id}:{call.attempt}:polling:"

    announce(cloud, f"{board}candidate:{call.node} {int(thisid)}")
    ids = wait_for(cloud, f"{board}candidate:", members)
    if len(set(ids)) < members:
        raise ValueError(f"Each candidate needs an id of its own, but they have {ids}.")
    if thisid == max(ids):
        announce(cloud, f"{board}leader: {thisid}")
    [leader] = wait_for(cloud, f"{board}leader:", 1)
    return {"leader": leader, "ms": round((time.monotonic() - began) * 1000)}


def announce(cloud, key):
    cloud.put(key, True, ttl_ms=60_000)
    cloud.flush()


# The id is in the name of the key. A list asks the store at every level, whereas a repeated get
# at repeatable-read would never see a latecomer.
def wait_for(cloud, prefix, count):
    for _ in range(POLLS_MAX):
        keys = cloud.list(prefix)
        if len(keys) == count:
            return [int(key.split()[-1]) for key in keys]
        cloud.sleep(POLL_MS)
    raise TimeoutError(f"{count} should have come, but {len(keys)} did.")
