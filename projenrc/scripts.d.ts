export function sourceOf(name: string): string;
export function scriptTexts(): Record<string, string>;
export function commentedScripts(): Record<string, string>;
export function shellParts(): { path: string; source: string; code: string; scripts: string[] }[];
