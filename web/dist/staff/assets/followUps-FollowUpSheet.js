export { t as FollowUpSheet } from "./FollowUpSheet.js";
