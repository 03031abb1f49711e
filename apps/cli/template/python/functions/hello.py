from stormglass import Cloud


# A function is named like its file. Its parameters are its arguments, and `cloud` has the keys.
def main(cloud: Cloud, name: str = "world") -> str:
    cloud.merge(f"visits:{name}", cloud.lattice.counter(1))
    visits = cloud.get(f"visits:{name}")
    print(f"{name} came by")
    return f"Hello, {name}! This is visit {visits}."
