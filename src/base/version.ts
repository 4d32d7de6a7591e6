/** The version of the package and of its reports. `npx projen` writes it into package.json. */
export const TOOL_VERSION = '2.0.0';
