import { defineLives } from './define-lives';

defineLives('MongoDB');
