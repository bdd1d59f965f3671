// A page of the first release requests this file during a rolling upgrade. It reloads the page, which then
// comes from the current release. The exports exist only so that the old page's imports resolve.
export const [base, uid, backoff, clock, Store, Problem, call, untilAnswered, Wire, Thread, dispatch] = [];
export const [el, words, Timeline, link, composer, CustomerLink, Conversation] = [];
setTimeout(() => location.reload(), 1000);
