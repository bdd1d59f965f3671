// During a rolling upgrade, a page can get files of two releases, or request a file from a node that lacks
// it. This script then reloads the page after a second. Drafts are in browser storage, so none is lost.
(() => {
  const KEY = "holdfast.again";
  let tries = 0;
  try {
    tries = Number(sessionStorage.getItem(KEY));
  } catch {}
  const remember = (count) => {
    try {
      sessionStorage.setItem(KEY, String(count));
    } catch {}
  };
  const began = () => document.getElementById("page")?.childElementCount;
  const failed = (event) => {
    if (event.target.tagName === "LINK" || began() || tries >= 5) return;
    remember(tries + 1);
    tries = 5;
    setTimeout(() => location.reload(), 1000);
  };
  addEventListener("error", failed, true);
  addEventListener("load", () => setTimeout(() => began() && remember(0), 3000));
})();
