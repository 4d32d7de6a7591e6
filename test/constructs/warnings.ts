/** The warnings that constructs print while the function runs. */
export function warningsOf(synthesize: () => unknown): string {
  const emit = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  try {
    synthesize();
    return emit.mock.calls
      .map(([message]) => String(message))
      .filter((message) => !/is experimental|defaults is not set/.test(message))
      .join('\n');
  } finally {
    emit.mockRestore();
  }
}
