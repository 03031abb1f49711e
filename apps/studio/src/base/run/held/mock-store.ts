/** Made-up answers to requests. They stay in this browser, and count only in dry runs. */
import { type MockResponse, mockResponse } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import { perBackend, type Backend } from '../../backend/backend.ts';
import { draftStorage } from '../../storage/draft-storage.ts';

const STORAGE_KEY = 'stormglass.mock-responses';
/** The server takes no more. The oldest go first. */
const MOCKS_MAX = 200;

function readMocks(): readonly MockResponse[] {
  const parsed = parseJsonText(draftStorage.open(STORAGE_KEY) ?? '');
  return mockResponse.array().safeParse(parsed.ok && parsed.value).data ?? [];
}

export const mockStoreOf = perBackend(() => createStore<readonly MockResponse[]>(readMocks));

export const mocksOf = (backend: Backend): MockResponse[] => [...mockStoreOf(backend).getState()];

/** Takes `before` away, and adds `after` in place of any mock of the same request. */
export function changeMock(
  backend: Backend,
  before: MockResponse | undefined,
  after: MockResponse | undefined,
): void {
  const isReplaced = (mock: MockResponse) =>
    mock === before || (mock.url === after?.url && mock.method === after.method);
  const others = mocksOf(backend).filter((mock) => !isReplaced(mock));
  const mocks = [...others, ...(after ? [after] : [])].slice(-MOCKS_MAX);
  mockStoreOf(backend).setState(mocks, true);
  draftStorage.write(STORAGE_KEY, JSON.stringify(mocks));
}
