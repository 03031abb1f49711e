/** Saving Python functions, and their packages. */
import { expect, test } from './python-fixture.ts';

export function savingTests(): void {
  test('a source sent as text/x-python is saved and called', async ({ api, unique }) => {
    const name = unique('inc');
    const saved = await api.http.request('PUT', `/api/v1/functions/${name}`, {
      body: 'def main(x):\n    return x + 1\n',
      headers: { 'content-type': 'text/x-python' },
    });
    expect(saved.body).toMatchObject({ language: 'python', parameters: ['x'], memoryMb: 256 });
    const called = await api.http.post(`/api/v1/functions/${name}/invocations`, {
      arguments: { x: 1 },
    });
    expect(called.body).toMatchObject({ result: 2 });
  });
}
