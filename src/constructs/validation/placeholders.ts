/** `${NAME}` and `$NAME` of Flux and envsubst, `$(NAME)` of kustomize and the kubelet, and `{{ ... }}` of Helm. */
const PLACEHOLDER = /\$\{[^{}]+\}|\$[A-Za-z_]\w*|\$\([\w.-]+\)|\{\{[^{}\n]*\}\}/g;

/** Whether a tool fills in a part of this text after synthesis. */
export function hasPlaceholder(text: string): boolean {
  return fillPlaceholders(text) !== String(text);
}

/** Puts a letter in the place of each placeholder, so that the rest of the text can be checked. */
export function fillPlaceholders(text: string): string {
  return String(text).replace(PLACEHOLDER, 'x');
}
