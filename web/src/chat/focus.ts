/** Takes the focus from a control that is about to disappear. The timeline opens no on-screen keyboard. */
export const focusTimeline = (): void => document.querySelector<HTMLElement>("#chat .roll")?.focus({ preventScroll: true });
