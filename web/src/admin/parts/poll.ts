import { useEffect } from "preact/hooks";
import { type Resource, useResource } from "../../staff/requests.ts";

/** Reloads a resource at an interval while the page is visible, one read at a time. Returns a function that stops it. */
export function poll(resource: Resource<unknown>, intervalMs: number): () => void {
  let isLoading = false;
  const timer = setInterval(async () => {
    if (isLoading || document.hidden) return;
    isLoading = true;
    await resource.load();
    isLoading = false;
  }, intervalMs);
  return () => {
    clearInterval(timer);
    resource.cancel();
  };
}

/** Like `useResource`, and reloads at an interval. */
export function usePolled<T>(read: () => Promise<T>, intervalMs: number, revision: unknown = null): Resource<T> {
  const resource = useResource(read, "", revision);
  useEffect(() => poll(resource, intervalMs), [resource]);
  return resource;
}
