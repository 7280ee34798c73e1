// @ts-check
// Runs Vite without its warning about a future config loader. Our config relies on the current loader, which
// allows imports without file extensions.
process.env.VITE_CONFIG_NATIVE_IGNORE_WARNING ??= 'true';
// @ts-expect-error Vite's executable has no type declarations.
await import('../../../node_modules/vite/bin/vite.js');
