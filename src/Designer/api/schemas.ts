import type { Json } from '../model/json';
// `npm run api-types` generates this file from docs/openapi.json. Only the type check needs it.
import type { components } from '../node_modules/.generated/openapi';

type Schemas = components['schemas'];

/** Makes every level readonly. What the document leaves untyped becomes `Json`. */
type Received<T> = unknown extends T ? Json : { readonly [Key in keyof T]: Received<T[Key]> };

/** A schema of the host's API, by its name in docs/openapi.json. */
export type Schema<Name extends keyof Schemas> = Received<Schemas[Name]>;

/** A schema in which some properties have a more exact type than the document gives them. */
export type Refined<Name extends keyof Schemas, Exact extends Partial<Record<keyof Schemas[Name], unknown>>> = Omit<
  Schema<Name>,
  keyof Exact
> &
  Readonly<Exact>;
