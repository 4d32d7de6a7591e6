import { defineLives } from './define-lives';

defineLives('PostgreSQL', [[{ kind: 'edit', edits: ['rotation with revocation'] }]]);
