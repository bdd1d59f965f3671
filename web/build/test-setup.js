// The test files of one worker share a document, so each starts with a new body.
globalThis.document?.body.replaceWith(document.createElement("body"));
