import { beforeEach, expect, test, vi } from 'vitest';
import { DraftStorage } from './draft-storage.ts';
import { SafeStorage } from './safe-storage.ts';
import { memoryStorage } from './testkit/memory-storage.ts';

let local: Storage;
beforeEach(() => {
  local = memoryStorage();
});

const openTab = (session = memoryStorage()) =>
  new DraftStorage(new SafeStorage(() => session), new SafeStorage(() => local));

/** Opens new tabs and finishes what each finds, until nothing is left. */
function recoverAll(): readonly string[] {
  const tab = openTab();
  const text = tab.open('d');
  tab.remove('d');
  return text === undefined ? [] : [text, ...recoverAll()].toSorted();
}

test('the drafts of two closed tabs are both found, each in its last state', () => {
  const [first, second] = [openTab(), openTab()];
  first.writeUnsaved('d', 'a');
  second.writeUnsaved('d', 'b');
  first.writeUnsaved('d', 'aa');
  expect(openTab().names('')).toEqual(['d']);
  expect(recoverAll()).toEqual(['aa', 'b']);
});

test('saving in one tab leaves the draft of another', () => {
  openTab().writeUnsaved('d', 'unsaved');
  openTab().write('d', 'saved');
  expect(openTab().open('d')).toBe('unsaved');
});

test('a draft that another tab has picked up and discarded survives its own tab', () => {
  const tab = openTab();
  tab.writeUnsaved('d', 'a');
  recoverAll();
  tab.renewBackups();
  expect(recoverAll()).toEqual(['a']);
});

test('a tab that only looked at a draft does not bring it back', () => {
  const [author, reader] = [openTab(), openTab()];
  author.writeUnsaved('d', 'a');
  reader.writeUnsaved('d', reader.open('d')!);
  author.remove('d');
  reader.renewBackups();
  expect(recoverAll()).toEqual([]);
});

test('a draft under the plain key is found', () => {
  local.setItem('d', 'old');
  expect(recoverAll()).toEqual(['old']);
});

test('a refused draft is at risk, even after a reload, until there is room', () => {
  const session = memoryStorage();
  const full = vi.spyOn(local, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  openTab(session).writeUnsaved('d', 'a');
  const reloaded = openTab(session);
  reloaded.renewBackups();
  expect([reloaded.open('d'), reloaded.atRisk.getState()]).toEqual(['a', ['d']]);
  full.mockRestore();
  reloaded.renewBackups();
  expect([recoverAll(), reloaded.atRisk.getState()]).toEqual([['a'], []]);
});
