/** The error of a field that cannot be used. */

// By its code and its cause, a run's page finds the field's row.
export const fieldError = (name: string, fault: string): Error =>
  Object.assign(new Error(`The field ${name} ${fault}.`, { cause: new Error(name) }), {
    code: 'bad-field',
  });
