// The API's types. admin-ui/check generates openapi.d.ts from the server's openapi.yaml.
import type { components, operations } from '../../../../../../target/openapi.js';

type Json<Message> = Message extends { content: { 'application/json': infer Content } } ? Content : never;
type Success<Responses> = Responses[keyof Responses & (200 | 201 | 202)];

export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];

/** The JSON response of a successful operation, by its operationId. */
export type Result<Id extends keyof operations> = Json<Success<operations[Id]['responses']>>;

/** The JSON request body of an operation. */
export type Body<Id extends keyof operations> = Json<operations[Id]['requestBody']>;
