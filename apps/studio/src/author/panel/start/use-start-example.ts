/** The current example for the start's panel: its request, and the ports that are typed one by one. */
import { fieldId } from '../../../base/document/run-form-store.ts';
import { readArguments } from '../../../base/run/form/invocation-form.ts';
import { useInput } from '../../../base/run/form/use-input.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { editExample } from '../../example/examples.ts';
import { parametersIn, takesBody } from '../../../base/document/request-paths.ts';
import {
  type ExampleRequest,
  fittedTo,
  requestIn,
  type Route,
} from '../../example/request-example.ts';
import { fieldsIn, fieldsOfRequest } from './example-fields.ts';

export function useStartExample(route: Route | undefined) {
  const { dag, form, fields, shown } = useInput();
  const { receiver } = useDrawing().start;
  const id = receiver && fieldId(receiver.id, 'request');
  const own = id === undefined ? undefined : requestIn(form.texts.get(id));
  const given = readArguments(fields, form.texts).arguments;
  const ports = shown.filter((one) => one.id !== id);
  const values = ports.flatMap(({ node, parameter }) => {
    const value = given[node]?.[parameter];
    return value === undefined ? [] : { node, parameter, value };
  });
  // Functions get the fields of a request by the names of their ports.
  const inPath = new Set(parametersIn(route?.path ?? ''));
  const named = values.map(({ parameter, value }) => [parameter, value] as const);
  const sent = {
    ...requestIn(undefined),
    params: Object.fromEntries(named.filter(([name]) => inPath.has(name))),
    body: Object.fromEntries([
      ...ports.flatMap(({ parameter, isRequired }) =>
        isRequired && !inPath.has(parameter) ? [[parameter, parameter.toUpperCase()]] : [],
      ),
      ...named.filter(([name]) => !inPath.has(name) && name !== 'request'),
    ]),
  };
  const whole = values.find(({ parameter }) => parameter === 'request');
  const request = fittedTo(own ?? (whole ? requestIn(JSON.stringify(whole.value)) : sent), route);
  return {
    dag,
    form,
    given,
    /** Absent unless the start has the node `request`. */
    own,
    request,
    hasBody: takesBody(request.method),
    ports,
    /** Those that have a value without the example. */
    others: fields.filter((field) => !shown.includes(field)),
    /** With paths into the run's arguments. */
    nameFields: [
      ...(receiver && own ? fieldsOfRequest(own, `${receiver.id}.request`) : []),
      ...values.flatMap(({ node, parameter, value }) =>
        fieldsIn(value, `${node}.${parameter}`, parameter),
      ),
    ],
    setText: (field: string, text: string) =>
      editExample(dag.name, new Map(form.texts).set(field, text)),
    setRequest: (change: Partial<ExampleRequest>) => {
      if (id === undefined) return;
      const text = JSON.stringify(fittedTo({ ...request, ...change }, route));
      editExample(dag.name, new Map(form.texts).set(id, text));
    },
  };
}

export type StartExample = ReturnType<typeof useStartExample>;
