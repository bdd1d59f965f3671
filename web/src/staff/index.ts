/** What all staff pages share: signing in, the one socket, the frame with the rail and the status bar, the time. */

import "./language.ts";

export { AsOf, Frame, inboxAddress, pageAddress, type StaffPage, way } from "./Frame.tsx";
export { callStaff, isSupervisor, type Me, me, retryStaff, signedOut, signOut, staffStore } from "./me.ts";
export { SignIn } from "./SignIn.tsx";
export { StaffSocket } from "./socket.ts";
export { asOf, duration, isCurrent, now, secondsSince, waitTime } from "./time.ts";
