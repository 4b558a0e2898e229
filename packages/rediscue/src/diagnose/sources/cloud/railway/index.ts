import type { Cloud } from '../provider.ts';
import { lookUp } from './look-up.ts';
import { services } from './services.ts';

export const railway: Cloud = { title: 'Railway', lookUp, services };
