/**
 * Writing a function in the page: a syntax error at its line, and ports from the signature.
 */
import { expect, test } from '../fixtures/studio-fixture.ts';

test('a syntax error is shown at its line and column until it is fixed', async ({
  api,
  studio,
  unique,
}) => {
  const name = unique('triple');
  await studio.open();
  await studio.startEmpty();
  await studio.newFunction(name);
  const broken = 'export default (x) => {\n  const y = 3\n  return x *** y\n}\n';
  await studio.typeSource(broken);
  await studio.pressPublishFunction();
  const refused = (await api.http.putFunction(unique('same'), broken)).body as unknown as {
    readonly line: number;
    readonly column: number;
  };
  expect(refused.line).toBe(3);
  await studio.expectSourceProblem(refused);

  await studio.typeSource('export default (x) => {\n  const y = 3\n  return x * y\n}\n');
  await studio.expectNoSourceProblem();
  await studio.saveFunction();
  await studio.expectFunctionSaved();
  await studio.setArgument(name, 'x', '14');
  await studio.run();
  await studio.expectResult(42);
});
