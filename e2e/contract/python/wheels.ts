/** Builds a folder of wheels, which stands in for pip's index. */
import { execFileSync } from 'node:child_process';

const BUILD = `import json, sys, zipfile
for name, version, requires, code in json.load(sys.stdin):
    info = f"{name}-{version}.dist-info"
    lines = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}"]
    with zipfile.ZipFile(f"{name}-{version}-py3-none-any.whl", "w") as wheel:
        wheel.writestr(f"{name}.py", f"VERSION = '{version}'\\n{code}")
        wheel.writestr(f"{info}/METADATA", "\\n".join(lines + [f"Requires-Dist: {one}" for one in requires]))
        wheel.writestr(f"{info}/WHEEL", "Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any")
        wheel.writestr(f"{info}/RECORD", "")`;

/** A package of one module, which has its `VERSION`. */
type Wheel = readonly [name: string, version: string, requires?: readonly string[], code?: string];

export function buildWheels(python: string, folder: string, wheels: readonly Wheel[]): void {
  const rows = wheels.map(([name, version, requires = [], code = '']) => [
    name,
    version,
    requires,
    code,
  ]);
  execFileSync(python, ['-I', '-c', BUILD], { cwd: folder, input: JSON.stringify(rows) });
}

/** The variables with which a server's pip sees only this folder. */
export const pipWith = (folder: string) => ({
  PIP_FIND_LINKS: folder,
  PIP_NO_INDEX: '1',
  PIP_CONFIG_FILE: '/dev/null',
});
