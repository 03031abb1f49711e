/** Asks for a person's rights in a space. Loaded lazily, since `main` does without. */
import { getSpace } from '@stormglass/client';
import type { AuthState, Backend } from './backend.ts';

export async function accessTo(
  backend: Backend,
  name: string,
  signal: AbortSignal,
): Promise<Partial<AuthState>> {
  const response = await getSpace(backend, name, { signal });
  if (response.ok) return { space: response.value, spaceProblem: undefined };
  const { problem } = response;
  return problem.status === 403 || problem.status === 404 ? { spaceProblem: problem } : {};
}
