/**
 * The Python equivalents of `cloudMembers`, from which the editor's completions and the type stubs are
 * generated. The table is separate so that pages without Python do not load it. A test checks
 * stormglass/cloud.py against it.
 */
import type { cloudMembers, latticeMembers } from './cloud-members.ts';

export interface PythonMember {
  readonly name: string;
  /**
   * The type as a stub shows it after the name, without `self`: a method's overloads, one per line, or `: `
   * and a type.
   */
  readonly type: string;
  /** Set only where the description in `cloudMembers` does not apply to Python. */
  readonly description?: string;
  readonly example: string;
}

/** The types name `Any`, `Callable`, `Iterable`, `datetime` and the classes of stormglass/cloud.py. */
export const pythonCloudMembers = {
  get: {
    name: 'get',
    type: '(key: str, default: Any = None, *, shared: bool = False) -> Any\n(key: list[str], default: Any = None, *, shared: bool = False) -> list[Any]',
    description:
      'The value at this session’s consistency level, or the default when absent. A list of keys is read in one round trip. With shared, the run promises not to write the key, so runs that read it before a request do not wait for each other.',
    example: 'cloud.get(["price:tea", "price:milk"], 0)',
  },
  siblings: {
    name: 'siblings',
    type: '(key: str) -> list[Any]',
    example: 'cloud.siblings("cart:ann")',
  },
  list: {
    name: 'list',
    type: '(prefix: str = "", *, after: str | None = ..., limit: int | None = None) -> list[str]',
    example: 'cloud.list("fruit:", limit=2)',
  },
  query: {
    name: 'query',
    type: '(*, index: str | None = None, prefix: str | None = None, where: dict[str, Any] | None = None, order: str | None = None, limit: int | None = None, cursor: str | None = ...) -> dict[str, Any]',
    example: 'cloud.query(prefix="log:", where={"$key": {"gt": "log:2026"}}, order="desc")["rows"]',
  },
  count: {
    name: 'count',
    type: '(*, index: str | None = None, prefix: str | None = None, where: dict[str, Any] | None = None, limit: int | None = None) -> int',
    example: 'cloud.count(prefix="seat:")',
  },
  put: {
    name: 'put',
    type: '(key: str, value: Any, *, ttl_ms: float | None = None) -> None',
    description:
      'Writes a value. This session sees it immediately, and others see it when the ' +
      'invocation commits. With ttl_ms, this version is deleted after that many milliseconds.',
    example: 'cloud.put("user:ann", {"city": "Oslo"})',
  },
  update: {
    name: 'update',
    type: '(key: str, change: Callable[[Any], Any], default: Any = None, *, ttl_ms: float | None = None, keep_ttl: bool | None = None) -> Any',
    description:
      'Puts change(value) and returns it. No update is lost, at any level: if the key has changed by the commit, the run starts again. The new value expires when the old one would have, unless you pass ttl_ms, or keep_ttl=False.',
    example: 'cloud.update("visits", lambda count: count + 1, 0)',
  },
  putIfAbsent: {
    name: 'put_if_absent',
    type: '(key: str, value: Any, *, ttl_ms: float | None = None) -> bool',
    example: 'cloud.put_if_absent("name:ann", {"id": 7})',
  },
  expiresAt: {
    name: 'expires_at',
    type: '(key: str) -> str | None',
    description:
      'The expiry time of the key’s value, in ISO 8601; None if it never expires or is ' +
      'absent. This counts as a read of the key.',
    example: 'cloud.expires_at("session:ann")',
  },
  merge: {
    name: 'merge',
    type: '(key: str, lattice: Lattice) -> None',
    example: 'cloud.merge("following:ann", cloud.lattice.set(["ben"]))',
  },
  delete: { name: 'delete', type: '(key: str) -> None', example: 'cloud.delete("draft:ann")' },
  flush: { name: 'flush', type: '() -> None', example: 'cloud.flush()' },
  commit: { name: 'commit', type: '() -> None', example: 'cloud.commit()' },
  lattice: {
    name: 'lattice',
    type: ': Lattices',
    example: 'cloud.merge("likes", cloud.lattice.counter(1))',
  },
  invoke: {
    name: 'invoke',
    type: '(name: str, values: dict[str, Any] | None = None) -> Any',
    description:
      'Calls the function of this name, or else the DAG, in this session, with values by parameter. If it fails, its writes are dropped and a CloudError is raised here.',
    example: 'cloud.invoke("double", {"n": 21})',
  },
  start: {
    name: 'start',
    type: '(name: str, values: dict[str, Any] | None = None, *, at: str | datetime | None = None) -> str',
    example: 'cloud.start("remind", {"user": "ann"}, at="2040-01-01T09:00:00Z")',
  },
  resume: {
    name: 'resume',
    type: '(id: str | dict[str, Any], node: str, value: Any = None) -> None',
    example: 'cloud.resume(run, "paid", {"ok": True})',
  },
  cancel: {
    name: 'cancel',
    type: '(id: str | dict[str, Any], *, failed: bool = False) -> None',
    example: 'cloud.cancel(run)',
  },
  resumeUrl: {
    name: 'resume_url',
    type: '(node: str) -> str',
    example: 'cloud.resume_url("approve")',
  },
  watch: {
    name: 'watch',
    type: '(keys: str | list[str]) -> None',
    example: 'cloud.watch([f"room:{room}"])',
  },
  id: { name: 'id', type: ': str', example: 'cloud.send(cloud.id, "a note to myself")' },
  invocation: { name: 'invocation', type: ': Invocation', example: 'cloud.invocation.attempt' },
  send: {
    name: 'send',
    type: '(to: str, message: Any) -> None',
    example: 'cloud.send(address, 21)',
  },
  recv: {
    name: 'recv',
    type: '(*, timeout_ms: float | None = None) -> Message | None',
    description: 'The next message to this function, with its sender, or None at the timeout.',
    example: 'sender, message = cloud.recv()',
  },
  sleep: { name: 'sleep', type: '(ms: float) -> None', example: 'cloud.sleep(100)' },
  signal: {
    name: 'aborted',
    type: ': bool',
    description: 'Whether the caller of an endpoint with stream has hung up.',
    example: 'if cloud.aborted: return',
  },
  secret: { name: 'secret', type: '(name: str) -> str', example: 'cloud.secret("PAY")' },
  hmac: {
    name: 'hmac',
    type: '(name: str, data: str | bytes, *, algorithm: str | None = None, key_encoding: str | None = None, encoding: str | None = None) -> str',
    example: 'cloud.hmac("HOOK", text)',
  },
  log: {
    name: 'log',
    type: '(*values: object) -> None',
    description: 'Appears in the trace and in the list of events. So do print and logging.',
    example: 'cloud.log("order", {"items": 2})',
  },
} as const satisfies Record<keyof typeof cloudMembers, PythonMember>;

export const pythonLatticeMembers = {
  counter: {
    name: 'counter',
    type: '(amount: float) -> Lattice',
    example: 'cloud.merge("stock:tea", cloud.lattice.counter(-3))',
  },
  set: {
    name: 'set',
    type: '(items: Iterable[Any]) -> Lattice',
    example: 'cloud.merge("tags", cloud.lattice.set({"wind", "rain"}))',
  },
  map: {
    name: 'map',
    type: '(fields: dict[str, Any]) -> Lattice',
    example: 'cloud.merge("seats", cloud.lattice.map({"a1": "ann", "a2": "ben"}))',
  },
  max: {
    name: 'max',
    type: '(value: float) -> Lattice',
    example: 'cloud.merge("high-score", cloud.lattice.max(120))',
  },
} as const satisfies Record<keyof typeof latticeMembers, PythonMember>;
