/** Finds the stored blocks that can succeed although items are missing. Pure. */
import type { DagNode } from '@stormglass/core';
import { storedFormOf } from '../document/forms.ts';
import { outdatedCodeOf, type Program } from './program.ts';

/**
 * Their older code takes any page for the last, and counts an item as sent even if the service has refused
 * it.
 */
export const lossyNodesOf = (program: Pick<Program, 'nodes' | 'functions'>): DagNode[] =>
  program.nodes.filter((node) => {
    const form = storedFormOf(node);
    const handlesItems =
      form?.block === 'row'
        ? form.row.some(({ block }) => block === 'request')
        : form?.block === 'request' && form.pages !== undefined;
    return handlesItems && outdatedCodeOf(node, program) !== undefined;
  });
