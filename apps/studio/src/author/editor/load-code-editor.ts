/**
 * Loads CodeMirror lazily, because it is large.
 */
export async function loadCodeEditor() {
  const { CodeEditor: component } = await import('./CodeEditor.tsx');
  return { default: component };
}
