export { t as default } from "./Invite.js";
