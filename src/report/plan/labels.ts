const SHOWN: Readonly<Record<string, string>> = { claims: 'PVCs', budget: 'PDB' };

/** The label of a detail for a reader. The JSON of a plan keeps the labels of its first release. */
export const labelText = (label: string): string => SHOWN[label] ?? label;
