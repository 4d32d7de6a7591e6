import { defineLives } from './define-lives';

defineLives('PostgreSQL');
