import type { App } from '../app.ts';
import { django } from './django.ts';
import { go } from './go.ts';
import { laravel } from './laravel.ts';
import { nest } from './nest.ts';
import { next } from './next.ts';
import { rails } from './rails.ts';
import { turborepo } from './turborepo.ts';

export const apps: Record<string, App> = { next, nest, turborepo, django, rails, laravel, go };
