import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readPython, readPythonToSave } from './read-python.ts';
import { topLevelOf } from './top-level.ts';

/** The function, its form, and its ports, of which the optional ones have a `?`. */
function read(source: string, named: Parameters<typeof readPython>[1] = {}): string {
  const entry = readPython(source, named);
  if (!entry.ok) return entry.failure.detail;
  const { exportName, form, parameters } = entry.value;
  const ports = parameters.map(({ name, required }) => (required ? name : `${name}?`));
  return `${exportName} ${form} ${ports.join(' ')}`.trim();
}

test.each([
  ['def main(a: dict[str, int], cloud: "Cloud", b: int = 1) -> tuple[int, int]: pass', 'a b?'],
  ['async def main(a, /, b, *rest, c, d=(1, 2), **more): pass', 'a b c d?'],
  ['def main(key=lambda x, y=1: x, z="),"): pass', 'key? z?'],
  ['def main(a: Annotated[int, Field(gt=0)], *, b): pass', 'a b'],
  ['\uFEFF@cache(size=2)\r\ndef main(\r\n\ta,  # b, (c\r\n\tﬁle,\r\n):\r\n\tpass\r\n', 'a file'],
  ['def \\\n  main[T: (int, str) = int, *Ts](a: T): pass', 'a'],
  ['x = f"{d["a"]:\'>{w}} {{ {\n1 # "\n}"\ny = t\'{"\'"}\'\ndef main(a): pass', 'a'],
  ['"""\ndef main(no): pass\n"""\nx = r\'\\\'\'\ndef main(a):\n    def main(inner): pass', 'a'],
  ['class A:\n    def main(self): pass\ntry:\n    def main(a): pass\nexcept* E, F: pass', 'a'],
  ['def main(old): pass\ndef main(a): pass\nmain = traced(main)', 'a'],
  ['x = [1,\ndef main(a): pass', 'a'],
  ['handler = logging.StreamHandler()\ndef main(a): pass', 'a'],
  ['def main(a): pass\nif __name__ == "__main__":\n    handler = 1', 'a'],
])('finds the ports of %j', (source, ports) => {
  expect(read(source)).toBe(`main ports ${ports}`);
});

test.each([
  ['def _helper(): pass\ndef only(x): pass', 'only ports x'],
  ['def main(x): pass\ndef lambda_handler(e, c): pass', 'lambda_handler lambda event?'],
  ['def handler(event, cloud): pass', 'handler lambda event?'],
  ['def handler(order, cloud): pass', 'handler ports order'],
  ['handler = Mangum(app)', 'handler lambda event?'],
  ['from app import (other, run as lambda_handler)', 'lambda_handler lambda event?'],
  ['def helper(x): pass\ndef create(event, _context): pass', 'create lambda event?'],
  ['def main(_, __): pass', 'main lambda event?'],
  ['def f(event): pass\ndef main(): pass', 'f openlambda event?'],
  ['def f(x): pass', 'f ports x'],
  ['def helper(x): pass\ndef dot(cloudburst, a, b): pass', 'dot cloudburst a b'],
  ['def square(_, x): pass', 'square cloudburst x'],
  [
    'class M:\n  def __init__(self, cloudburst, k): pass\n  def run(self, cloudburst, x): pass',
    'M cloudburst x k',
  ],
])('chooses the function and form of %j', (source, expected) => {
  expect(read(source)).toBe(expected);
});

test.each([
  ['e["httpMethod"]', 'lambda-1.0'],
  ["e.get('path', '/')", 'lambda-1.0'],
  ['e.get("requestContext", {}).get("identity")', 'lambda-1.0'],
  ['e["headers"]["X-Token"]', 'lambda-1.0'],
  ['e["headers"].get("X-Token") or e["headers"].get("x-token")', 'lambda'],
  ['e.get("httpMethod") or e["requestContext"]["http"]', 'lambda'],
  ['other["path"]  # e["httpMethod"]', 'lambda'],
])('a handler that reads %s has the form %s', (code, form) => {
  expect(read(`def handler(e, context):\n    return ${code}`)).toBe(`handler ${form} event?`);
});

test.each([
  ['def create(event, context): pass', 'lambda'],
  ['def f(event): pass', 'openlambda'],
  ['def square(_, x): pass', 'cloudburst'],
  ['def handler(e, context): return e["httpMethod"]', 'lambda-1.0'],
] as const)('%j is saved only with a stated or a saved form', (source, form) => {
  expect(readPythonToSave(source, {})).toMatchObject({
    failure: { detail: expect.stringContaining(`"${form}"`) },
  });
  for (const entry of [readPythonToSave(source, { form }), readPythonToSave(source, {}, form)])
    expect(entry).toMatchObject({ value: { form } });
});

test('takes the export and the form that are named, or says what is wrong', () => {
  const source = 'def a(event, context): pass\ndef b(event, context): pass\nc = 1';
  expect(read(source, { export: 'b', form: 'ports' })).toBe('b ports event context');
  expect(read(source)).toContain('has the functions a, b');
  expect(read(source, { export: 'd' })).toContain('`export` names d');
  expect(read(source, { export: 'c' })).toContain('must be defined with `def`');
  expect(read(source, { form: 'azure' })).toContain('not azure');
  expect(read('app = Flask("a")\n@app.route("/")\ndef index(): pass')).toContain('WSGI');
  expect(read('app = func.FunctionApp()\n@app.route("a")\ndef a(req): pass')).toContain('Azure');
});

test('lists the imports with which a source begins', () => {
  const source =
    '"""Doc."""\nimport os.path, numpy as np; from lib.a import (b,\n c)\nx = 1\nimport late';
  expect(topLevelOf(source).leadingImports).toEqual([
    ['import os.path, numpy as np', ['os', 'numpy']],
    ['from lib.a import (b,\n c)', ['lib']],
  ]);
});

test('reads any text without throwing', () => {
  const pieces = [
    'def ',
    'main',
    'class ',
    'f"',
    "'''",
    '"',
    '\n',
    ' ',
    'import ',
    ...'(){}[]:,=\\#*'.split(''),
  ];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 40 }), (parts) => {
      expect(read(parts.join(''))).not.toBe('');
    }),
  );
  expect(read('f"{'.repeat(50_000))).toContain('no function');
});
