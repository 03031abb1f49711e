/** The real model without a platform: `python/ocr_server.py`. */
import { join } from 'node:path';
import { pythonOf } from '../harness/programs.ts';
import { supervise } from './supervise.ts';

supervise(pythonOf(process.env), ['-B', join(import.meta.dirname, 'python/ocr_server.py')]);
