import { defineLives } from './define-lives';

defineLives('MySQL', [
  // Two new servers with a certificate cannot join one without it.
  [
    { kind: 'edit', edits: ['replicas'] },
    { kind: 'edit', edits: ['replicas', 'certificate'] },
  ],
]);
