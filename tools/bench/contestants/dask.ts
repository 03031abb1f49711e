/** Two chained tasks of Dask, which `dask-route.py` submits. */
import { join } from 'node:path';
import { supervise } from './supervise.ts';

supervise('python3', [join(import.meta.dirname, 'dask-route.py')]);
