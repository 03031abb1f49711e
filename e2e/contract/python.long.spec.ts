/** Python functions on one real server. The tests are in the folder `python`, by subject. */
import { cloudburstTests } from './python/cloudburst.ts';
import { fileTests } from './python/files.ts';
import { folderTests } from './python/folder.ts';
import { languageTests } from './python/language.ts';
import { test, withoutPython } from './python/python-fixture.ts';
import { savingTests } from './python/saving.ts';

// One after the other, so that they share the server.
test.describe.configure({ mode: 'default' });
test.skip(...withoutPython);

test.describe('saving', savingTests);
test.describe('the language', languageTests);
test.describe('from a folder', folderTests);
test.describe('Cloudburst', cloudburstTests);
test.describe('files', fileTests);
