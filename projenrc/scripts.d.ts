export function sourceOf(path: string): string;
export function scriptTexts(): Record<string, string>;
