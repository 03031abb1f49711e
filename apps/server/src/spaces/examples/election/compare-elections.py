# No candidate knows what the others believe. This function does, and checks that they agree.
def main(poll1, poll2, poll3, ring1, ring2, ring3):
    return {"polling": outcome(poll1, poll2, poll3), "messages": outcome(ring1, ring2, ring3)}


def outcome(*answers):
    leaders = sorted({answer["leader"] for answer in answers})
    if len(leaders) > 1:
        raise ValueError(f"The candidates follow different leaders: {leaders}.")
    return {"leader": leaders[0], "ms": max(answer["ms"] for answer in answers)}
