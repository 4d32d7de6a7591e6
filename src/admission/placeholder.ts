/**
 * `${NAME}` of Flux and envsubst, `$(NAME)`, templates, `<path:...>` and others of Vault, SOPS, and `A_NAME` for sed.
 */
const PLACEHOLDER = /\$[{(A-Z]|[{#]\{|<[^<>]+>|^ENC\[|^(?:vault|op|ref\+\w+):|^(?=.*_)[A-Z_][A-Z0-9_]*$/;

/** Whether another tool probably replaces the value before the object reaches the API server. */
export const isPlaceholder = (value: unknown): boolean => typeof value === 'string' && PLACEHOLDER.test(value);

/** Whether a value still has a variable of Flux or envsubst, so that the text for the API server is not known. */
export const hasVariable = (value: unknown): boolean => typeof value === 'string' && /\$\{\w+\}/.test(value);
