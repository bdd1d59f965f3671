/** English texts of saved views and notification settings. */
const en = {
  "view.save": "Save view",
  "view.name": "Name",
  "view.hint": "A view with the same name is replaced. Everyone sees only the conversations that they may read.",
  "view.for": "Who gets it",
  "view.own": "Only me",
  "view.unit": "Everyone in {unit}",
  "view.delete": "Delete view",
  "view.deleteOwn": "Delete the view “{name}”? Its conversations stay.",
  "view.deleteShared": "Delete the view “{name}” for everyone? Its conversations stay.",
  title: "Notifications",
  save: "Save",
  push: "Notify this device of my conversations and mentions",
  "push.hint": "It works while Holdfast is closed, shows no names or messages, and ends when you sign out.",
  "push.off": "An admin can turn on push notifications under People › Account settings.",
  "push.unsupported":
    "Push notifications need an https address. On an iPhone, first choose Share › Add to Home Screen, and open Holdfast from there.",
  "push.failed": "This device cannot be notified. Allow notifications for Holdfast in its settings, and try again.",
  "email.none": "You get no emails about new work, because your account has no email address. An admin can add one under People.",
  quiet: "Quiet hours",
  "quiet.hint": "Push notifications and emails about new work wait until they end.",
  "quiet.from": "From",
  "quiet.until": "Until",
  "quiet.days": "And all day on",
  "quiet.zone": "Time zone",
};

export default en;
