// The Node.js APIs that the tests use. The full Node.js types conflict with the browser's timer types.
declare module 'node:test' {
  export default function test(name: string, body: () => void | Promise<void>): void;
  export function beforeEach(body: () => void | Promise<void>): void;
  export const mock: { timers: { enable(options: { apis: string[] }): void; reset(): void; tick(ms: number): void } };
}
declare module 'node:assert/strict' {
  const assert: Record<'equal' | 'notEqual' | 'deepEqual', (actual: unknown, expected: unknown) => void> & {
    ok(value: unknown, message?: string): void;
    throws(action: () => unknown): void;
    rejects(promise: Promise<unknown>): Promise<void>;
  };
  export default assert;
}
declare module 'node:fs' {
  export function readFileSync(path: URL, encoding: 'utf8'): string;
}
declare const process: { env: Record<string, string> };
