/** `run-program.ts FOLDER NAMES NAME [ARGUMENTS]` runs FOLDER/NAME.ts, if NAME is one of the comma-separated NAMES. */
import { spawnSync } from 'child_process';

const [folder, names, name, ...args] = process.argv.slice(2);
if (names.split(',').includes(name)) {
  const command = [
    require.resolve('ts-node/dist/bin'),
    '-T',
    '-P',
    'test/tsconfig.json',
    `${folder}/${name}.ts`,
    ...args,
  ];
  process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit' }).status ?? 1;
} else {
  console.error(`Name a program in ${folder}: ${names.replaceAll(',', ', ')}.`);
  process.exitCode = 2;
}
