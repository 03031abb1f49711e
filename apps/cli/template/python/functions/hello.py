from stormglass import Cloud


# A function is named like its file. Its parameters are its arguments, and `cloud` has the keys.
def main(cloud: Cloud, name: str = "world") -> str:
    visits = cloud.get(f"visits:{name}", 0) + 1
    cloud.put(f"visits:{name}", visits)
    print(f"{name} came by")
    return f"Hello, {name}! This is visit {visits}."
