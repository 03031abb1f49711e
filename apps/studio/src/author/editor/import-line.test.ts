import { expect, test } from 'vitest';
import { withImport } from './import-line.ts';

test("an import is written in the source's style, below its directive", () => {
  expect(withImport('export default f', 'date-fns')).toBe(
    "import * as dateFns from 'date-fns';\nexport default f",
  );
  expect(withImport("'use strict';\nexports.a = f", '@middy/core')).toBe(
    "'use strict';\nconst core = require('@middy/core');\nexports.a = f",
  );
  expect(withImport('', 'zod@4')).toBeUndefined();
});
