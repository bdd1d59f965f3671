/** What all staff pages share: the sign-in, the socket, the frame and the clock. */

import "./language.ts";

export { AsOf, Frame, inboxAddress, pageAddress, pageLink, type StaffPage } from "./Frame.tsx";
export { callStaff, endSignIn, isSupervisor, type Me, me, retryStaff, signOut, staffStore } from "./me.ts";
export { SignIn } from "./SignIn.tsx";
export { StaffSocket } from "./socket.ts";
export { asOf, duration, isCurrent, now, secondsSince, waitAge, waitTime } from "./time.ts";
