/** English texts of the list of unreadable email. */

export default {
  title: "Check for unreadable email: {title}",
  help: "Open these in a mail program. To remove one from this list, move or delete it there.",
  none: "There is nothing to check.",
  loading: "Checking the mailbox…",
  failed: "The mailbox cannot be reached. Try again later.",
  more: "Show older email",
  folder: "Folder: {folder}",
  too_large: "Larger than 40 MB",
  too_complex: "Too many parts",
  malformed: "Damaged",
  unreadable: "Damaged, or too many parts",
  no_sender: "No sender address",
  own_address: "Sent from your own address",
  unknown_bounce: "Delivery report for an unknown email",
  rejected: "Could not be stored",
  unavailable: "The mail server cannot open it",
} as const;
